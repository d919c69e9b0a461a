//! Accepts HTTP connections, and closes idle ones.

use http_body_util::Full;
use hyper::body::{Bytes, Incoming};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Request, Response};
use hyper_util::rt::{TokioIo, TokioTimer};
use std::io;
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpListener;

/// How long the server waits for the next request before closing a connection. Clients may take any time to read a response.
const IDLE_TIMEOUT: Duration = Duration::from_secs(10);
/// Delay before retrying a failed `accept`, which usually means that the process is out of file descriptors.
const ACCEPT_PAUSE: Duration = Duration::from_millis(100);
const HANDLER_THREADS_MAX: usize = 8;

/// An HTTP request handler, which may block. It can treat `HEAD` like `GET`, because hyper then sends only the body's length.
pub(super) type Handler = Arc<dyn Fn(&Request<Incoming>) -> Response<Bytes> + Send + Sync>;

/// Answers requests in the background until the process ends.
pub(super) fn spawn(listener: std::net::TcpListener, handler: Handler) -> io::Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .max_blocking_threads(HANDLER_THREADS_MAX)
        .build()?;
    listener.set_nonblocking(true)?;
    let listener = runtime.block_on(async { TcpListener::from_std(listener) })?;
    std::thread::Builder::new().spawn(move || runtime.block_on(accept(listener, handler))).map(drop)
}

async fn accept(listener: TcpListener, handler: Handler) {
    loop {
        match listener.accept().await {
            Ok((stream, _)) => {
                // The option only makes responses faster.
                let _ = stream.set_nodelay(true);
                tokio::spawn(serve(stream, handler.clone()));
            }
            Err(_) => tokio::time::sleep(ACCEPT_PAUSE).await,
        }
    }
}

async fn serve(stream: impl AsyncRead + AsyncWrite + Unpin, handler: Handler) {
    let service = service_fn(move |request| {
        let handler = handler.clone();
        tokio::task::spawn_blocking(move || handler(&request).map(Full::new))
    });
    let mut options = http1::Builder::new();
    options.timer(TokioTimer::new()).header_read_timeout(IDLE_TIMEOUT).half_close(true);
    // Browsers abandon connections all the time, so an error is not worth a note.
    let _ = options.serve_connection(TokioIo::new(stream), service).await;
}

#[cfg(test)]
mod tests {
    use super::*;
    use tokio::io::{AsyncReadExt, AsyncWriteExt};

    const BODY: &[u8] = &[b'#'; 10_000];

    /// Sends `sent` to a test server, sleeps past the idle timeout, and returns all data received until the server closes. Uses virtual time.
    fn exchange(sent: &str) -> String {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_time().start_paused(true).build();
        runtime.unwrap().block_on(async {
            let (mut client, server) = tokio::io::duplex(256);
            tokio::spawn(serve(server, Arc::new(|_| Response::new(BODY.into()))));
            client.write_all(sent.as_bytes()).await.unwrap();
            tokio::time::sleep(10 * IDLE_TIMEOUT).await;
            let mut received = String::new();
            let closed = tokio::time::timeout(2 * IDLE_TIMEOUT, client.read_to_string(&mut received)).await;
            closed.expect("the server closes the connection").unwrap();
            received
        })
    }

    #[test]
    fn a_connection_without_a_whole_request_is_closed() {
        assert_eq!(["", "GET / HT"].map(exchange), ["", ""]);
    }

    #[test]
    fn a_slow_reader_gets_the_whole_body_before_its_connection_is_closed() {
        assert_eq!(exchange("GET / HTTP/1.1\r\n\r\n").matches('#').count(), BODY.len());
    }
}
