pub(crate) mod system_names;
