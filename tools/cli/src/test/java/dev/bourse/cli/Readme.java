package dev.bourse.cli;

import dev.bourse.platform.launch.Application;
import dev.bourse.platform.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the examples of the README in one shell, in the folder of a repository. */
final class Readme {
    private static final Pattern EXAMPLE = Pattern.compile("```bash\n(.*?)```", Pattern.DOTALL);
    private static final String ADDRESS = "http://localhost:8080";

    private Readme() {}

    /**
     * Returns the output of the examples.
     *
     * @param address address of the running system
     * @param folder folder that replaces the repository. It gets a script {@code bourse} that runs this build
     * @param gateway folder of the gateway with the operator's password
     */
    static Command.Result run(String address, Path folder, Path gateway) throws IOException, InterruptedException {
        Files.createDirectories(folder.resolve(".bourse"));
        Files.createSymbolicLink(folder.resolve(".bourse/gateway"), gateway);
        Path bourse = Files.writeString(
                folder.resolve("bourse"),
                "#!/bin/sh\nexec '"
                        + String.join("' '", JavaCommand.of(Bourse.class, JavaCommand.quick()))
                        + "' \"$@\"\n");
        if (!bourse.toFile().setExecutable(true)) {
            throw new IOException(bourse + " cannot be made executable");
        }
        String examples = "set -e\ncd '" + folder + "'\n" + examples().replace(ADDRESS, address);
        return Command.run(Map.of(), "bash", "-c", examples);
    }

    private static String examples() throws IOException {
        Matcher matcher = EXAMPLE.matcher(Files.readString(Application.root().resolve("README.md")));
        List<String> examples = new ArrayList<>();
        while (matcher.find()) {
            examples.add(matcher.group(1));
        }
        return String.join("\n", examples);
    }
}
