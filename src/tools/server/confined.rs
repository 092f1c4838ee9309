//! File access that can't leave the site's directory.

use std::fs::Metadata;
use std::io;
use std::path::{Path, PathBuf};
use std::pin::Pin;

use tower_http::services::fs::{Backend, TokioBackend, TokioFile};

type IoFuture<T> = Pin<Box<dyn Future<Output = io::Result<T>> + Send>>;

/// A file system in which nothing exists outside one directory.
///
/// `ServeDir` rejects `..` in a URL, but follows symbolic links. Checking each file as it is opened
/// also covers the names that `ServeDir` derives from a URL, such as `index.html.gz`.
#[derive(Clone, Debug)]
pub struct Confined {
    /// The directory's canonical path.
    root: PathBuf,
}

impl Confined {
    /// Confines access to `dir`. Fails if it doesn't exist.
    pub fn new(dir: &Path) -> io::Result<Self> {
        Ok(Self { root: dir.canonicalize()? })
    }

    /// Follows the symbolic links in `path`. Fails with `NotFound` if they lead outside the root.
    async fn resolve(&self, path: &Path) -> io::Result<PathBuf> {
        let resolved = tokio::fs::canonicalize(path).await?;
        if !resolved.starts_with(&self.root) {
            return Err(io::ErrorKind::NotFound.into());
        }
        Ok(resolved)
    }
}

impl Backend for Confined {
    type File = TokioFile;
    type Metadata = Metadata;
    type OpenFuture = IoFuture<TokioFile>;
    type MetadataFuture = IoFuture<Metadata>;

    fn open(&self, path: PathBuf) -> Self::OpenFuture {
        let confined = self.clone();
        Box::pin(async move {
            let path = confined.resolve(&path).await?;
            TokioBackend.open(path).await
        })
    }

    fn metadata(&self, path: PathBuf) -> Self::MetadataFuture {
        let confined = self.clone();
        Box::pin(async move {
            let path = confined.resolve(&path).await?;
            TokioBackend.metadata(path).await
        })
    }
}
