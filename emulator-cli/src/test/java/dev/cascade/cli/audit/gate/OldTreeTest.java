package dev.cascade.cli.audit.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.cli.WorkTree;
import dev.cascade.importer.draft.FileInput;
import dev.cascade.importer.draft.FileView;
import dev.cascade.importer.draft.TemporaryFolder;
import dev.cascade.importer.manifest.Documents;
import dev.cascade.importer.repository.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The baseline is the work tree with only the changed paths put back. */
@DisabledOnOs(OS.WINDOWS)
@Tag("incident")
class OldTreeTest {
  @TempDir Path top = Path.of("");

  private WorkTree folder(String name) {
    return new WorkTree(top.resolve(name));
  }

  /** The text of a file at a revision; a hyphen if it has none. */
  private static String old(WorkTree work, String revision, String name) throws IOException {
    OldTree tree = OldTree.of(work.root(), revision);
    FileView view = new FileView(tree, List.of(work.root()));
    Path file = work.root().resolve(name);
    try {
      return view.isFile(file) ? Documents.text(new FileInput(file, view)) : "-";
    } finally {
      tree.requireComplete();
    }
  }

  @Test
  void putsBackChangedDeletedAndAddedFilesAndKeepsIgnoredOnes() throws Exception {
    WorkTree shop =
        folder("shop")
            .write("a", "1")
            .write("gone/b", "2")
            .write("c", "3")
            .write(".gitignore", "own")
            .commit();
    shop.git("rm", "-r", "gone", "c")
        .write("c/staged", "4")
        .git("add", "c")
        .write("a", "5")
        .write("untracked", "6")
        .write("own", "7");

    assertThat(
            Repository.filesIn(
                new FileView(OldTree.of(shop.root(), "HEAD"), List.of(shop.root())), shop.root()))
        .containsExactly(".env", "a", "c", "gone/b", "own");
    assertThat(old(shop, "HEAD", "a")).isEqualTo("1");
    assertThat(old(shop, "HEAD", "gone/b")).isEqualTo("2");
    assertThat(old(shop, "HEAD", "own")).isEqualTo("7");
  }

  @Test
  void followsLinksWithinTheRevision() throws Exception {
    WorkTree shop =
        folder("shop")
            .write("a", "1")
            .write("../secret", "2")
            .link("same", "a")
            .link("moved", "a")
            .link("out", "../secret")
            .commit();
    shop.write("a", "3").link("moved", "b").write("out", "4");

    assertThat(old(shop, "HEAD", "same")).isEqualTo("1");
    assertThat(old(shop, "HEAD", "moved")).isEqualTo("1");
    assertThat(old(shop, "HEAD", "out")).isEqualTo("-");
  }

  @Test
  void ignoredFolderIsNotComparedWithItself() throws Exception {
    WorkTree shop = folder("shop").write(".gitignore", "out").write("out/a", "1").commit();

    assertThatThrownBy(() -> OldTree.of(shop.root().resolve("out"), "HEAD"))
        .hasMessageContaining("does not have");
  }

  @Test
  void submoduleIsPutBackOrNamed() throws Exception {
    WorkTree base = folder("base").write("a", "1").commit();
    WorkTree shop =
        folder("shop")
            .write("b", "")
            .commit()
            .git("submodule", "add", base.root().toString(), "base")
            .commit();
    assertThat(old(shop, "HEAD", "base/a")).isEqualTo("1");

    WorkTree inner = folder("shop/base").write("a", "2");
    assertThat(old(shop, "HEAD", "base/a")).isEqualTo("1");

    inner.git("commit", "-am", "Two");
    shop.commit();
    assertThat(old(shop, "HEAD~", "base/a")).isEqualTo("1");

    shop.git("submodule", "deinit", "base");
    assertThat(OldTree.of(shop.root(), "HEAD").notJudged()).isEmpty();
    assertThat(OldTree.of(shop.root(), "HEAD~").notJudged())
        .singleElement()
        .asString()
        .startsWith("base: the submodule");

    inner.write("a", "3").commit();
    assertThatThrownBy(() -> old(shop, "HEAD~", "base/a"))
        .hasMessageContaining("lacks its old commit");
  }

  @Test
  void sparsePartialCloneNeedsOnlyTheChangedFilesThatAreRead() throws Exception {
    WorkTree origin =
        folder("origin")
            .write("a", "1")
            .write("b", "2")
            .write("far/c.yaml", "3")
            .write("far/d.py", "4")
            .commit();
    origin
        .write("a", "5")
        .write("far/c.yaml", "6")
        .write("far/d.py", "7")
        .commit()
        .git("config", "uploadpack.allowFilter", "true")
        .git(
            "clone", "--filter=blob:none", "--sparse", origin.root().toUri().toString(), "../shop");
    WorkTree shop = folder("shop");

    assertThat(OldTree.of(shop.root(), "HEAD").notJudged()).isEmpty();
    assertThat(old(shop, "HEAD~", "b")).isEqualTo("2");
    assertThat(old(shop, "HEAD~", "far/c.yaml")).isEqualTo("-");
    assertThat(OldTree.of(shop.root(), "HEAD~").notJudged())
        .singleElement()
        .asString()
        .startsWith("far/c.yaml: it has changed");
    shop.git("remote", "set-url", "origin", origin.root().resolve("gone").toUri().toString());
    assertThatThrownBy(() -> old(shop, "HEAD~", "a")).hasMessageContaining("git diff --stat");
    shop.git("remote", "set-url", "origin", origin.root().toUri().toString());
    assertThat(old(shop, "HEAD~", "a")).isEqualTo("1");
  }

  @Test
  void fileOfLfsComesFromTheWorkTreeOrTheLocalStore() throws Exception {
    String id = "a".repeat(64);
    // This filter takes a file's content as its id.
    WorkTree shop =
        folder("shop")
            .write("a.tgz", id)
            .write(".gitattributes", "*.tgz filter=large")
            .git("init")
            .git(
                "config",
                "filter.large.clean",
                "echo version https://git-lfs.github.com/spec/v1; echo oid sha256:$(cat); echo size 64")
            .commit();
    Files.setLastModifiedTime(shop.root().resolve("a.tgz"), FileTime.fromMillis(1000));
    assertThat(old(shop, "HEAD", "a.tgz")).isEqualTo(id);

    shop.write("a.tgz", "b".repeat(64));
    assertThatThrownBy(() -> old(shop, "HEAD", "a.tgz")).hasMessageContaining("git lfs fetch");
    assertThat(old(shop.write(".git/lfs/objects/aa/aa/" + id, id), "HEAD", "a.tgz")).isEqualTo(id);
  }

  @Test
  void oldScenarioIsCopiedWithTheFilesThatItNames() throws Exception {
    WorkTree shop =
        folder("shop")
            .write("s.yaml", "valuesFile: v.yaml")
            .write("v.yaml", "stacks: more/t.yaml")
            .write("more/t.yaml", "old")
            .write(".env", "")
            .commit()
            .write("more/t.yaml", "new");
    Path file = shop.root().resolve("s.yaml");

    try (TemporaryFolder copy = new TemporaryFolder("cascade-test", "")) {
      new ScenarioCopy(new FileView(OldTree.of(file, "HEAD"), List.of(file)), copy)
          .copy(file, copy.path().resolve("s.yaml"));

      assertThat(copy.path().resolve("more/t.yaml")).hasContent("old");
      assertThat(copy.path().resolve(".env")).doesNotExist();
    }
  }
}
