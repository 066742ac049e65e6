package dev.bourse.platform.file;

import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/** Explains failures to the user of a command. */
public final class FileFailures {
    private FileFailures() {}

    /** The message of any failure. Where the JDK names only a file, the reason is added. */
    public static String message(Throwable failure) {
        if (!(failure instanceof FileSystemException ofFile) || ofFile.getReason() != null) {
            return String.valueOf(failure.getMessage());
        }
        String reason = switch (ofFile) {
            case NoSuchFileException _ -> "No such file or directory";
            case AccessDeniedException _ -> "Permission denied";
            case FileAlreadyExistsException _ -> "File exists";
            case NotDirectoryException _ -> "Not a directory";
            case DirectoryNotEmptyException _ -> "Directory not empty";
            default -> ofFile.getClass().getSimpleName();
        };
        return ofFile.getMessage() + ": " + reason;
    }
}
