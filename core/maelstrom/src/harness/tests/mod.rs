mod cluster;
mod faults;
mod kafka;
mod limits;
mod nodes;
mod protocol;
mod warnings;
mod workloads;
