package dev.bourse.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The installer on a machine that is a folder, with scripts in place of apt and conda. */
class InstallerIT {
    private final List<String> notes = new CopyOnWriteArrayList<>();
    private Path machine;
    private Path cache;

    @BeforeEach
    void createMachine(@TempDir Path folder) {
        machine = folder.resolve("a machine");
        cache = folder.resolve("somebody's cache");
    }

    @Test
    void theNewestServerOfTheMachineIsUsedAndOneThatIsTooOldIsNot() throws IOException {
        script("bin/postgres", "echo 'postgres (PostgreSQL) 14.9'");
        Path older = script("usr/lib/postgresql/15/bin/postgres", "echo 'postgres (PostgreSQL) 15.1'");
        Path newer = script("usr/lib/postgresql/17/bin/postgres", "echo 'postgres (PostgreSQL) 17.2'");

        assertThat(installer().findAll(Programs.POSTGRES)).containsExactly(newer, older);
        assertThat(installer().provide(Programs.POSTGRES)).isEqualTo(newer);
        assertThat(notes).isEmpty();
        assertThat(cache).doesNotExist();
    }

    @Test
    void valkeyWillDoAndRedis6WillNot() throws IOException {
        script("bin/redis-server", "echo 'Redis server v=6.2.11 sha=0'");
        Path valkey = script("bin/valkey-server", "echo 'Valkey server v=8.1.1 sha=0'");

        assertThat(installer().findAll(Programs.REDIS)).containsExactly(valkey);
    }

    @Test
    void debiansPackageRunsWithItsLibrariesAlthoughTheUpdateOfOneSourceFails() throws IOException {
        apt("7.0.15");

        Path redis = installer().provide(Programs.REDIS);

        assertThat(Subprocess.answer(redis, "--version").orElseThrow())
                .startsWith("Redis server v=7.0.15 " + cache.resolve("redis/root/usr/lib"));
        assertThat(notes)
                .containsExactly("installing Redis or Valkey 7 or newer from Debian into " + cache.resolve("redis"));
        assertThat(cache.resolve("redis/packages.txt")).hasContent("redis-server 5:7.0.15");
    }

    @Test
    void condaForgeIsUsedIfDebiansVersionIsTooOld() throws IOException {
        apt("6.0.16");
        conda();

        assertThat(installer().provide(Programs.REDIS)).isEqualTo(cache.resolve("redis/bin/valkey-server"));
        assertThat(cache.resolve("redis/packages.txt")).hasContent("valkey-server 9.1.0");
    }

    @Test
    void thoseWhoAskAtOnceShareOneInstallation() throws IOException {
        conda();

        List<CompletableFuture<Path>> asked = Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> installer().provide(Programs.REDIS), Thread.ofPlatform()::start))
                .limit(4)
                .toList();

        assertThat(asked.stream().map(CompletableFuture::join)).containsOnly(cache.resolve("redis/bin/valkey-server"));
        assertThat(notes).hasSize(1);
    }

    @Test
    void anInterruptedInstallationIsRepeated() throws IOException {
        conda();
        installer().provide(Programs.REDIS);
        Files.delete(cache.resolve("redis/packages.txt"));

        assertThat(installer().find(Programs.REDIS)).isEmpty();
        assertThat(installer().provide(Programs.REDIS)).isExecutable();
    }

    @Test
    void aFailureNamesTheReasonAndTheCommand() throws IOException {
        script("bin/apt-get", "echo 'E: no network'; exit 100");

        assertThatThrownBy(() -> installer().provide(Programs.POSTGRES))
                .isInstanceOf(MissingProgramException.class)
                .hasMessage("PostgreSQL 15 or newer was not found, and it could not be installed (Debian: E:"
                        + " no network). Install it with: sudo apt-get install postgresql");
    }

    @Test
    void homebrewIsSuggestedAndNotCalled() throws IOException {
        script("bin/brew", "exit 1");

        assertThatThrownBy(() -> installer().provide(Programs.REDIS))
                .hasMessage("Redis or Valkey 7 or newer was not found. Install it with: brew install valkey");
    }

    private Installer installer() {
        return new Installer(machine, List.of(machine.resolve("bin")), cache, notes::add);
    }

    /** An apt that has one real package, whose program prints its version and where it looks for libraries. */
    private void apt(String version) throws IOException {
        assumeTrue(Subprocess.answer(Path.of("dpkg-deb"), "--version").isPresent(), "dpkg-deb is not installed");
        script("package/usr/bin/redis-server", "echo \"Redis server v=" + version + " $LD_LIBRARY_PATH\"");
        script("package/usr/lib/libjemalloc.so", "");
        Folders.create(machine.resolve("package/DEBIAN"));
        Files.writeString(
                machine.resolve("package/DEBIAN/control"), "Package: redis-server\nVersion: 1\nArchitecture: all\n");
        script("bin/apt-get", """
            [ "$4" != update ] || exit 100
            dpkg-deb --build "%s/package" "${3%%/*}/archives/redis-server_5%%3a%s_all.deb"
            """.formatted(machine, version));
    }

    private void conda() throws IOException {
        Path valkey = script("package/valkey-server", "echo 'Valkey server v=9.1.0'");
        script("bin/micromamba", """
            mkdir -p "$5/bin" "$5/conda-meta" && cp "%s" "$5/bin" && : >"$5/conda-meta/$9-9.1.0-h1_0.json"
            """.formatted(valkey));
    }

    private Path script(String name, String text) throws IOException {
        Path file = machine.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
