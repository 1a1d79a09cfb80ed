//! Keeps the code for a type out of the first file of the page.

use std::any::Any;
use std::fmt;
use std::marker::PhantomData;
use std::ops::Deref;
use std::rc::Rc;

/// A shared value, like an `Rc`. But it compares and drops the value through pointers, so that code is only in the file
/// that creates it, and not in each one that has a scene.
pub struct Opaque<T>(Rc<dyn Value>, PhantomData<T>);

trait Value: Any {
    fn equals(&self, other: &dyn Any) -> bool;
}

impl<T: Any + Eq> Value for T {
    fn equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(self)
    }
}

impl<T: Any + Eq> Opaque<T> {
    #[must_use]
    pub fn new(value: T) -> Opaque<T> {
        Opaque(Rc::new(value), PhantomData)
    }
}

impl<T: Any> Deref for Opaque<T> {
    type Target = T;

    fn deref(&self) -> &T {
        let value: &dyn Any = &*self.0;
        value.downcast_ref().expect("it was created with this type")
    }
}

impl<T> Clone for Opaque<T> {
    fn clone(&self) -> Opaque<T> {
        Opaque(Rc::clone(&self.0), PhantomData)
    }
}

impl<T> PartialEq for Opaque<T> {
    fn eq(&self, other: &Opaque<T>) -> bool {
        Rc::ptr_eq(&self.0, &other.0) || Value::equals(&*self.0, &*other.0)
    }
}

impl<T> Eq for Opaque<T> {}

impl<T: Any + fmt::Debug> fmt::Debug for Opaque<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        (**self).fmt(f)
    }
}
