//! Serves a site to this machine. The check of `Host` keeps out a foreign site whose name resolves to 127.0.0.1.

use super::files::{Files, PAGE};
use super::lessons::{self, Lessons};
use oxhttp::Server;
use oxhttp::model::{Body, Method, Request, Response, StatusCode, header};
use std::io::{self, ErrorKind};
use std::net::{Ipv4Addr, TcpListener};
use std::sync::Arc;

/// Several attempts at a free port. OxHTTP takes a port's number and not a socket, so another program can take the port first.
const ANY_PORT: [u16; 10] = [0; 10];
const DEFAULT_PORTS: std::ops::Range<u16> = 8470..8490;
const CONNECTIONS_MAX: usize = 128;
const PLAIN_TEXT: &str = "text/plain; charset=utf-8";

/// Serves the files until the process ends, in a random folder that keeps out whoever has not been given it. Returns the page's address.
pub(super) fn start_private(files: Files) -> io::Result<String> {
    let mut secret = [0; 16];
    getrandom::fill(&mut secret).map_err(|error| io::Error::other(error.to_string()))?;
    Served { folder: format!("/{:032x}/", u128::from_le_bytes(secret)), files, lessons: None }
        .start(&ANY_PORT)
}

/// Like [`start_private`], at an address that stays the same, because browsers keep their storage by address.
pub(super) fn start_at_root(files: Files, lessons: Option<Lessons>, port: Option<u16>) -> io::Result<String> {
    let ports = match port {
        None => DEFAULT_PORTS.collect(),
        Some(0) => ANY_PORT.into(),
        Some(port) => vec![port],
    };
    Served { folder: "/".into(), files, lessons }.start(&ports)
}

struct Served {
    /// The path of the page, with a slash at each end.
    folder: String,
    files: Files,
    lessons: Option<Lessons>,
}

impl Served {
    /// Listens on the first of these ports that is free.
    fn start(self, ports: &[u16]) -> io::Result<String> {
        let served = Arc::new(self);
        let listen = |port: &u16| -> io::Result<String> {
            let socket = TcpListener::bind((Ipv4Addr::LOCALHOST, *port))?.local_addr()?;
            let own = served.clone();
            let server = Server::new(move |request| own.respond(request)).bind(socket);
            server.with_max_concurrent_connections(CONNECTIONS_MAX).spawn()?;
            Ok(format!("http://{socket}{}", served.folder))
        };
        let is_in_use = |error: &io::Error| error.kind() == ErrorKind::AddrInUse;
        let started = ports.iter().map(listen).find(|result| !result.as_ref().is_err_and(is_in_use));
        started.unwrap_or_else(|| Err(io::Error::other("the port is in use")))
    }

    fn respond(&self, request: &Request<Body>) -> Response<Body> {
        let (status, content_type, bytes) = match self.file(request) {
            Ok((name, bytes)) => (StatusCode::OK, content_type(name), bytes),
            Err(status) => (status, PLAIN_TEXT, vec![]),
        };
        Response::builder()
            .status(status)
            .header(header::CONTENT_TYPE, content_type)
            .header(header::ALLOW, "GET")
            .header(header::CACHE_CONTROL, "no-store")
            .header(header::REFERRER_POLICY, "no-referrer")
            .header(header::X_CONTENT_TYPE_OPTIONS, "nosniff")
            .body(bytes.into())
            .expect("the headers are valid")
    }

    fn file<'r>(&self, request: &'r Request<Body>) -> Result<(&'r str, Vec<u8>), StatusCode> {
        // The port is not compared, because a tunnel may change it.
        let host = request.headers().get(header::HOST).and_then(|host| host.to_str().ok()?.split(':').next());
        if !matches!(host, Some("127.0.0.1" | "localhost")) {
            return Err(StatusCode::FORBIDDEN);
        }
        if request.method() != Method::GET {
            return Err(StatusCode::METHOD_NOT_ALLOWED);
        }
        let name = request.uri().path().strip_prefix(&self.folder).ok_or(StatusCode::NOT_FOUND)?;
        let bytes = match self.lessons.as_ref().zip(name.strip_prefix(lessons::FOLDER)) {
            Some((lessons, "")) => return Ok((PAGE, lessons.index().into())),
            Some((lessons, address)) => lessons.read(address),
            None if name.is_empty() || name.ends_with('/') => {
                let page = self.files.get(&format!("{name}{PAGE}")).ok_or(StatusCode::NOT_FOUND)?;
                return Ok((PAGE, page.clone()));
            }
            None => self.files.get(name).cloned(),
        };
        Ok((name, bytes.ok_or(StatusCode::NOT_FOUND)?))
    }
}

fn content_type(name: &str) -> &'static str {
    match name.to_lowercase().rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("css") => "text/css",
        Some("js") => "text/javascript",
        Some("wasm") => "application/wasm",
        Some("json") => "application/json",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("jpg" | "jpeg") => "image/jpeg",
        Some("gif") => "image/gif",
        Some("webp") => "image/webp",
        Some("woff2") => "font/woff2",
        Some("md" | "txt") => PLAIN_TEXT,
        _ => "application/octet-stream",
    }
}
