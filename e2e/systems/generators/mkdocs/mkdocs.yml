site_name: A manual
site_url: THE_ORIGIN/project/
theme:
  name: material
  font: false
  palette: { scheme: slate }
  features: [navigation.instant]
THE_SNIPPET
