package dev.bourse.release;

import ai.onnxruntime.OrtEnvironment;
import com.github.luben.zstd.Zstd;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** Runs inside the image, and fails if a library of Bourse misses one of Debian's. */
final class NativeLibraries {
    private NativeLibraries() {}

    public static void main(String[] arguments) throws SQLException {
        OrtEnvironment.getEnvironment();
        Zstd.compress(new byte[1]);
        try (Connection duckDb = DriverManager.getConnection("jdbc:duckdb:")) {
            duckDb.createStatement().execute("SELECT now() AT TIME ZONE 'Asia/Seoul'");
        }
    }
}
