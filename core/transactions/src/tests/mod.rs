//! Examples of each anomaly, and random histories against a brute-force oracle.

mod examples;
mod oracle;
mod random;
