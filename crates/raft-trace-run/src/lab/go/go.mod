module rafttrace/lab

go 1.21
