package dev.bourse.servers;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.process.Program;
import dev.bourse.programs.ExternalProgram;
import dev.bourse.programs.Installer;
import dev.bourse.programs.MissingProgramException;
import dev.bourse.programs.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Chooses the programs of the servers, and installs them if the machine has none. Blocks. Safe for all threads. */
final class ServerPrograms {
    private static final String VARIABLE = "BOURSE_POSTGRES";
    private static final Pattern MAJOR_VERSION = Pattern.compile("\\(PostgreSQL\\) (\\d+)");
    /** Prints to the terminal, because the servers start before logging is configured. */
    private static final Installer INSTALLER = Installer.ofThisUser(Application::tell);

    private static final ExternalProgram POSTGRES = Programs.POSTGRES.onlyIf(ServerUser.POSTGRES::canRun);
    private static final ExternalProgram REDIS = Programs.REDIS.onlyIf(ServerUser.REDIS::canRun);
    private static final Map<ExternalProgram, Path> PROVIDED = new ConcurrentHashMap<>();

    private ServerPrograms() {}

    static Path redis() {
        return provide(REDIS, "redis.url");
    }

    /**
     * The program {@code postgres} for a data folder. PostgreSQL records its major version there, and no other one can
     * read the files.
     *
     * @throws StartFailure with possible fixes, if this machine has only other versions
     */
    static Path postgres(Path data) {
        List<Path> named = namedPostgres();
        Path best = named.isEmpty() ? provide(POSTGRES, "database.url") : named.getFirst();
        Path record = data.resolve("PG_VERSION");
        if (!Files.exists(record)) {
            return best;
        }
        String needed = read(record);
        return (named.isEmpty() ? INSTALLER.findAll(POSTGRES) : named.stream())
                .filter(program -> majorVersion(program).equals(needed))
                .findFirst()
                .orElseThrow(() -> otherVersion(data, needed, best));
    }

    private static StartFailure otherVersion(Path data, String needed, Path program) {
        return new StartFailure(("the database in %1$s was created by PostgreSQL %2$s, but %3$s is version %4$s, which"
                        + " cannot read it. To keep the data, install version %2$s, for example with 'conda create"
                        + " --prefix DIR --channel conda-forge postgresql=%2$s', and set %5$s=DIR, or convert the"
                        + " database with pg_upgrade. To begin with an empty exchange, start Bourse in another"
                        + " directory")
                .formatted(data, needed, program, majorVersion(program), VARIABLE));
    }

    /** The program that the environment names, or none. */
    private static List<Path> namedPostgres() {
        String folder = System.getenv().getOrDefault(VARIABLE, "");
        if (folder.isBlank()) {
            return List.of();
        }
        Path program = Path.of(folder, "bin", "postgres").toAbsolutePath();
        if (!POSTGRES.check().test(program)) {
            throw new StartFailure(VARIABLE + " must be a directory containing bin/postgres from " + POSTGRES.title()
                    + (Installer.isRoot() ? " that the user nobody can run, such as one in /opt" : "") + ", but is '"
                    + folder + "'");
        }
        return List.of(program);
    }

    private static Path provide(ExternalProgram program, String setting) {
        try {
            return PROVIDED.computeIfAbsent(program, INSTALLER::provide);
        } catch (MissingProgramException missing) {
            throw new StartFailure(setting + " is not set, and " + missing.getMessage(), missing);
        }
    }

    private static String majorVersion(Path postgres) {
        Matcher version = MAJOR_VERSION.matcher(
                Program.run(postgres.toString(), "--version").text());
        return version.find() ? version.group(1) : "unknown";
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException unreadable) {
            throw new StartFailure("cannot read " + file + ": " + unreadable.getMessage(), unreadable);
        }
    }
}
