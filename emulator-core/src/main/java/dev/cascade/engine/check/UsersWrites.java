package dev.cascade.engine.check;

/**
 * Marks a bundled model whose files a user's code writes, so that a search may crash it between two
 * writes. In the other bundled models consecutive writes stand for one transaction or rename.
 */
public interface UsersWrites {}
