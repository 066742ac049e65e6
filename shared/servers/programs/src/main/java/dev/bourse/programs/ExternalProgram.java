package dev.bourse.programs;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A third-party program: how to recognise it, and which packages contain it. Immutable.
 *
 * @param id names its folder in the cache
 * @param title names it in messages, with the versions that will do
 * @param names the names of its executable, the best first
 * @param folders where it is besides the PATH, such as <code>/usr/lib/postgresql/&#42;/bin</code>
 * @param check tells whether an executable will do
 * @param debian names or apt patterns of Debian's packages
 * @param conda packages of conda-forge
 * @param alone further packages of conda-forge, which are installed without what they depend on
 * @param homebrew arguments of {@code brew install}, which is only ever suggested
 */
public record ExternalProgram(
        String id,
        String title,
        List<String> names,
        List<String> folders,
        Predicate<Path> check,
        List<String> debian,
        List<String> conda,
        List<String> alone,
        List<String> homebrew) {

    /** A program of which any executable with one of these names will do, if it answers {@code --version}. */
    public static ExternalProgram named(String id, String title, String... names) {
        return new ExternalProgram(
                        id, title, List.of(names), List.of(), file -> true, List.of(), List.of(), List.of(), List.of())
                .answering("", "--version");
    }

    /** The same program, also looked for in these absolute folders. A name in their paths can have a {@code *}. */
    public ExternalProgram alsoIn(String... others) {
        return new ExternalProgram(id, title, names, List.of(others), check, debian, conda, alone, homebrew);
    }

    /**
     * The same program, whose executable must succeed with these arguments and print a match of the regular expression.
     */
    public ExternalProgram answering(String expression, String... arguments) {
        Pattern expected = Pattern.compile(expression);
        Predicate<Path> answers = file -> Subprocess.answer(file, arguments)
                .filter(expected.asPredicate())
                .isPresent();
        return new ExternalProgram(id, title, names, folders, answers, debian, conda, alone, homebrew);
    }

    /** The same program, whose executable must pass a further check. */
    public ExternalProgram onlyIf(Predicate<Path> further) {
        return new ExternalProgram(id, title, names, folders, check.and(further), debian, conda, alone, homebrew);
    }

    /** The same program, which these packages of Debian provide. */
    public ExternalProgram fromDebian(String... packages) {
        return new ExternalProgram(id, title, names, folders, check, List.of(packages), conda, alone, homebrew);
    }

    /** The same program, which these packages of conda-forge provide. */
    public ExternalProgram fromConda(String... packages) {
        return new ExternalProgram(id, title, names, folders, check, debian, List.of(packages), alone, homebrew);
    }

    /** The same program, which also needs these packages of conda-forge, but not all that they depend on. */
    public ExternalProgram withoutDependencies(String... packages) {
        return new ExternalProgram(id, title, names, folders, check, debian, conda, List.of(packages), homebrew);
    }

    /** The same program, which {@code brew install} provides with these arguments. */
    public ExternalProgram fromHomebrew(String... arguments) {
        return new ExternalProgram(id, title, names, folders, check, debian, conda, alone, List.of(arguments));
    }
}
