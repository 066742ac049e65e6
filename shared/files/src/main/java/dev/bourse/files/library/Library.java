package dev.bourse.files.library;

import java.io.IOException;

/**
 * The libraries that only some formats need. The archive of the sandbox leaves out the large ones, so a reader or
 * writer asks for its library before it touches a class that uses it.
 */
public enum Library {
    DUCKDB("DuckDB", "org/duckdb/DuckDBDriver.class"),
    ARROW("Apache Arrow", "org/apache/arrow/vector/VectorSchemaRoot.class"),
    ZSTD("zstd-jni", "com/github/luben/zstd/ZstdInputStream.class"),
    XZ("XZ for Java", "org/tukaani/xz/XZInputStream.class");

    private final String title;
    private final boolean installed;

    Library(String title, String classFile) {
        this.title = title;
        this.installed = Library.class.getClassLoader().getResource(classFile) != null;
    }

    /**
     * Fails if the library is not on the class path. The caller adds the name of the file to the message.
     *
     * @param format the format that needs the library, such as "Parquet"
     */
    public void require(String format) throws IOException {
        if (!installed) {
            throw new IOException(format + " needs the library " + title
                    + ", which this installation does not include. Use the full archive, bourse-VERSION.tar.gz");
        }
    }
}
