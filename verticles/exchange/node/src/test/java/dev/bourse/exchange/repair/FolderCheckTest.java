package dev.bourse.exchange.repair;

import static dev.bourse.exchange.repair.TestFolder.FILE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.archive.CatalogEntry;
import dev.bourse.exchange.archive.Damage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The check before a start")
class FolderCheckTest {
    @TempDir
    Path directory;

    private TestFolder node;

    @BeforeEach
    void describeANode() {
        node = new TestFolder(directory).commands(80).snapshot().term().commands(80);
    }

    @Test
    @DisplayName("finds each flipped bit that changes a frame, but for a length that grows within its alignment")
    void findsFlipsInFrames() throws IOException {
        CatalogEntry journal = node.write().inventory().journal();
        byte[] file = Files.readAllBytes(node.journalFile(0));

        assertThat(TestFolder.missedFlips(file, bytes -> accepts(journal, bytes)))
                .isEmpty();
    }

    @Test
    @DisplayName("accepts a message that its leader's death has cut off, and no other one without an end")
    void acceptsAMessageThatWasCutOff() throws IOException {
        node.firstFragment().termEvent().commands(3).write();
        assertThat(node.check().damage()).isNull();

        node.firstFragment().commands(3).write();
        assertThat(node.check().damage()).hasMessageContaining("is invalid");
    }

    @Test
    @DisplayName("restores catalog, recording log and vote, whichever field has changed, and needs no intact seal")
    void restoresTheLists() throws IOException {
        String before = describe(node.write().inventory());
        List<Path> lists = List.of(node.folder.catalog(), node.folder.recordingLog(), node.folder.nodeState());

        for (int offset = 0; offset < 256; offset += offset < 48 ? 4 : 12) {
            for (Path file : lists) {
                TestFolder.flip(file, offset + 2, 0x81);
            }
            assertThat(describe(node.inventory())).as("byte " + offset).isEqualTo(before);
        }
        for (Path file : List.of(node.folder.seal(), node.folder.catalogCopy())) {
            TestFolder.flip(file, 70, 1);
        }
        assertThat(describe(node.inventory())).isEqualTo(before);
        for (Path file : lists) {
            Files.delete(file);
        }
        assertThat(describe(node.inventory())).isEqualTo(before);
        assertThat(NodeFolder.list(SetAside.folderOf(directory))).hasSize(8);
    }

    @Test
    @DisplayName("does not take a directory whose lists are lost for an empty one")
    void knowsLossFromEmptiness() throws IOException {
        assertThat(node.check().isEmpty()).isTrue();
        node.write();

        NodeFolder.delete(node.folder.cluster());

        assertThat(node.check().inventory()).isNull();
        assertThat(node.check().damage()).hasMessageContaining("recording.log is damaged");
    }

    @Test
    @DisplayName("falls back from a damaged snapshot to an older one, and sets it aside")
    void fallsBack() throws IOException {
        long older = node.purge().snapshot().end();
        node.commands(10).snapshot().commands(10).write();

        TestFolder.flip(node.newestSnapshotFile(), 500, 1);

        assertThat(node.check().damage()).isNull();
        assertThat(node.inventory().snapshots())
                .map(Inventory.Snapshot::position)
                .containsExactly(older);
        assertThat(SetAside.folderOf(directory)
                        .resolve("000001")
                        .resolve(node.newestSnapshotFile().getFileName()))
                .exists();
    }

    @Test
    @DisplayName("deletes an incomplete snapshot without calling it damage, and starts from the one before")
    void discardsAnIncompleteSnapshot() throws IOException {
        long older = node.purge().snapshot().end();
        node.commands(10).snapshot().commands(10).write();

        node.folder
                .incompleteSnapshots()
                .add(node.inventory().snapshots().getLast().service().recording());

        assertThat(node.check().damage()).isNull();
        assertThat(node.inventory().snapshots())
                .map(Inventory.Snapshot::position)
                .containsExactly(older);
        assertThat(node.folder.incompleteSnapshots().recordings()).isEmpty();
        assertThat(node.newestSnapshotFile()).doesNotExist();
        assertThat(SetAside.folderOf(directory)).doesNotExist();
    }

    @Test
    @DisplayName("keeps a complete snapshot that follows an incomplete one")
    void keepsALaterSnapshot() throws IOException {
        long later = node.snapshot().end();
        node.write();

        node.folder
                .incompleteSnapshots()
                .add(node.inventory().snapshots().getFirst().service().recording());

        assertThat(node.inventory().snapshots())
                .map(Inventory.Snapshot::position)
                .containsExactly(later);
    }

    @Test
    @DisplayName("names the snapshot and changes nothing if there is no other way to start")
    void namesTheOnlySnapshot() throws IOException {
        String before = describe(node.purge().snapshot().write().inventory());

        TestFolder.flip(node.newestSnapshotFile(), 500, 1);

        assertThat(node.check().damage()).hasMessageStartingWith(node.newestSnapshotFile() + " is damaged");
        assertThat(describe(node.inventory())).isEqualTo(before);
    }

    @Test
    @DisplayName("removes a write that a loss of power has torn, with the sectors that came after the hole")
    void removesATornWrite() throws IOException {
        long committed = node.end();
        node.commands(8).write().kill(committed);
        assertThat(node.end() / FILE).isEqualTo(committed / FILE);

        TestFolder.zero(node.journalFile(committed), committed % FILE, 1_024);

        assertThat(node.check().damage()).isNull();
        assertThat(node.inventory().journal().stop()).isEqualTo(committed);
        assertThat(Frames.isZero(Files.readAllBytes(node.journalFile(committed)), (int) (committed % FILE), FILE))
                .isTrue();
    }

    @Test
    @DisplayName("takes neither a hole in committed commands nor a changed length for the end of the journal")
    void keepsTheEndBehindDamage() throws IOException {
        long middle = node.end();
        node.commands(8).write().kill(middle);
        Path file = node.journalFile(middle);

        TestFolder.flip(file, middle % FILE + 3, 0x80);
        assertThat(node.check().damage()).hasMessageStartingWith(file + " is damaged");
        assertThat(node.inventory().journal().stop()).isEqualTo(node.end());

        node.kill(node.end());
        TestFolder.zero(file, middle % FILE, 1_024);
        assertThat(node.check().damage()).hasMessageStartingWith(file + " is damaged");
        assertThat(node.inventory().journal().stop()).isEqualTo(node.end());
    }

    @Test
    @DisplayName("does not let a node vote whose journal has lost committed commands at its end")
    void noticesALostEnd() throws IOException {
        node.write().kill(node.end());

        Files.delete(node.journalFile(node.end()));

        assertThat(node.check().inventory()).isNull();
        assertThat(node.check().damage()).hasMessageContaining("but it was committed up to " + node.end());
    }

    @Test
    @DisplayName("cuts damaged outputs where the journal makes them again, and otherwise leaves none before a gap")
    void remakesOutputs() throws IOException {
        node.purge().snapshot().commands(80).snapshot().write();
        long first = node.inventory().snapshots().getFirst().position();

        remake(node.outputsFile(3L * FILE));
        assertThat(node.inventory().snapshots())
                .map(Inventory.Snapshot::position)
                .containsExactly(first);
        assertThat(node.inventory().outputs().getFirst().stop()).isBetween(3L * FILE, 4L * FILE);

        remake(node.outputsFile(0));
        assertThat(node.inventory().outputs()).isEmpty();
    }

    private void remake(Path outputs) throws IOException {
        TestFolder.flip(outputs, 9_000, 0xFF);
        FolderCheck check = new FolderCheck(node.folder, sentence -> {});
        FolderCheck.Finding found = check.run();
        check.remakeOutputs(Objects.requireNonNull(found.inventory()), Objects.requireNonNull(found.outputs()));
        assertThat(node.check().outputs()).isNull();
    }

    private boolean accepts(CatalogEntry journal, byte[] file) {
        try {
            return new Frames(node.folder, journal, 0).accept(file, file.length) == file.length;
        } catch (Damage found) {
            return false;
        }
    }

    private static String describe(Inventory inventory) {
        return inventory.entries() + " " + inventory.vote() + " "
                + inventory.recordings().stream()
                        .map(each ->
                                each.between(each.start(), CatalogEntry.OPEN).descriptor())
                        .map(Arrays::toString)
                        .toList()
                + inventory.recordings().stream().map(CatalogEntry::stop).toList();
    }
}
