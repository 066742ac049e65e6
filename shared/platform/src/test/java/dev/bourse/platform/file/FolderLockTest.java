package dev.bourse.platform.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderLockTest {
    private static final long PROCESS = ProcessHandle.current().pid();
    private static final Path LOCKS = Path.of("/proc/locks");

    @TempDir
    Path folder;

    @Test
    void aFolderHasOneOwnerByAnyOfItsNamesUntilItIsReleased() throws IOException {
        Path alias = Files.createSymbolicLink(folder.resolve("alias"), folder);
        FolderLock first = FolderLock.acquire(folder);

        assertThatThrownBy(() -> FolderLock.acquire(alias))
                .isInstanceOf(FolderLock.InUse.class)
                .hasMessage(alias + " is in use by process " + PROCESS);

        first.close();
        try (FolderLock _ = FolderLock.acquire(alias)) {
            first.close();
            assertThatThrownBy(() -> FolderLock.acquire(folder)).isInstanceOf(FolderLock.InUse.class);
        }
    }

    @Test
    void aRefusedOwnerInTheSameProcessDoesNotOpenTheFolderToOtherProcesses() throws IOException {
        assumeTrue(Files.isReadable(LOCKS), "only Linux lists its locks");
        try (FolderLock _ = FolderLock.acquire(folder)) {
            String inode = ":" + Files.getAttribute(folder.resolve(FolderLock.FILE), "unix:ino") + " ";
            assumeTrue(Files.readString(LOCKS).contains(inode), "this file system does not list its locks");

            assertThatThrownBy(() -> FolderLock.acquire(folder)).isInstanceOf(FolderLock.InUse.class);

            assertThat(Files.readString(LOCKS)).contains(inode);
        }
    }
}
