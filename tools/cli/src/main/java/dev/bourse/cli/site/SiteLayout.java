package dev.bourse.cli.site;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The default folders of a way to start Bourse. */
public enum SiteLayout {
    /** The folders of {@code ./bourse run}, and of groups that are started one by one. */
    PLAIN,
    /**
     * The folders of {@code ./bourse start all --trading}. They are separate, because the other layout has an exchange
     * with one node.
     */
    TRADING;

    /** The folder with all data of {@link #TRADING}. */
    public static final Path TRADING_FOLDER = Path.of("data", "trading");

    /** The nodes of {@link #TRADING}. */
    public static final int TRADING_NODES = 3;

    private static final Map<String, String> OF_TRADING = Map.of(
            "log.folder", "analysis",
            "exchange.directory", "exchange",
            "exchange.secrets", "secrets",
            "gateway.folder", "gateway",
            "marketdata.folder", "marketdata",
            "reporting.snapshot-folder", "reporting",
            "history.folder", "history");

    /** Returns the folders that differ from the defaults of their settings, by the key of the setting. */
    public Map<String, String> folders() {
        Map<String, String> folders = new TreeMap<>(this == TRADING ? OF_TRADING : Map.of());
        folders.replaceAll((key, name) -> TRADING_FOLDER.resolve(name).toString());
        return folders;
    }

    /** Returns the default of {@code database.folder}. */
    public Path postgres() {
        return (this == TRADING ? TRADING_FOLDER : Path.of("data")).resolve("postgres");
    }
}
