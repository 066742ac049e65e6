package dev.bourse.platform.launch;

/**
 * What a group is doing during its start, for the terminal and the page.
 *
 * @param text such as "Listing 100 instruments"
 * @param number the place of this step among all {@code steps}, from 1
 */
public record StartStep(String text, int number, int steps) {}
