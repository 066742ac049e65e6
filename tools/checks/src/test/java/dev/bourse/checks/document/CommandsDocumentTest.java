package dev.bourse.checks.document;

import dev.bourse.cli.Bourse;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** {@code docs/reference/commands.md} has the help of every command. */
class CommandsDocumentTest {
    @Test
    void theDocumentMatchesTheProgram() throws IOException {
        new GeneratedTables("docs/reference/commands.md", "<!-- The help of the commands in the code -->")
                .assertEqual(sections(Bourse.commandLine(), "##"));
    }

    /** The settings of a command are left out, because they have a document of their own. */
    private static String sections(CommandLine command, String level) {
        command.getHelpSectionMap().remove(Bourse.SETTINGS_SECTION);
        String help = command.getUsageMessage(CommandLine.Help.Ansi.OFF).replaceAll("(?m) +$", "");
        StringBuilder text = new StringBuilder("\n%s %s\n\n```text\n%s```\n"
                .formatted(level, command.getCommandSpec().qualifiedName(), help));
        String below = command.getParent() == null ? level : level + "#";
        command.getSubcommands().values().forEach(subcommand -> text.append(sections(subcommand, below)));
        return text.toString();
    }
}
