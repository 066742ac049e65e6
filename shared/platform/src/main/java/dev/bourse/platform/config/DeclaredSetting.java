package dev.bourse.platform.config;

/**
 * A setting that was read, with its effective value.
 *
 * @param source the file, variable or option with the value, or {@code default}
 */
record DeclaredSetting(Setting setting, String text, String source, boolean secret) {
    /** The key, the value and its source. A secret is masked. */
    @Override
    public String toString() {
        String shown = secret && !text.isEmpty() ? SecretMask.MASK : SecretMask.value(setting.key(), text);
        return setting.key() + " = " + shown + "  (" + source + ")";
    }
}
