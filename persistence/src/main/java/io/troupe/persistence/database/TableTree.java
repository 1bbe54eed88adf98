package io.troupe.persistence.database;

import io.troupe.persistence.database.TablesByKey.Table;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tables that do not overlap, in the order of their keys. Immutable: a change returns another tree,
 * which shares all but a logarithmic number of nodes with this one. It is a treap.
 */
final class TableTree {
  static final TableTree EMPTY = new TableTree(null);

  /** Neighbours may share a key, of which they have different writes. */
  private static final Comparator<Table> ORDER =
      Comparator.comparing(Table::first, Arrays::compareUnsigned)
          .thenComparing(Table::last, Arrays::compareUnsigned)
          .thenComparingLong(Table::number);

  private record Node(Table table, @Nullable Node left, @Nullable Node right) {
    long rank() {
      long mixed = table.number() * 0x9E3779B97F4A7C15L;
      return (mixed ^ (mixed >>> 32)) * 0xD6E8FEB86659FD93L;
    }
  }

  private final @Nullable Node root;

  private TableTree(@Nullable Node root) {
    this.root = root;
  }

  boolean isEmpty() {
    return root == null;
  }

  TableTree with(Table table) {
    Node added = new Node(table, null, null);
    return new TableTree(join(join(before(root, table), added), behind(root, table)));
  }

  TableTree without(Table table) {
    return new TableTree(join(before(root, table), behind(root, table)));
  }

  /** Visits the tables that do not end before a key, in order, while the visitor returns true. */
  void visitFrom(byte[] key, Predicate<Table> visitor) {
    var _ = visit(root, key, visitor);
  }

  private static boolean visit(@Nullable Node node, byte[] key, Predicate<Table> visitor) {
    if (node == null) {
      return true;
    }
    boolean endsBefore = Arrays.compareUnsigned(node.table.last(), key) < 0;
    return (endsBefore || (visit(node.left, key, visitor) && visitor.test(node.table)))
        && visit(node.right, key, visitor);
  }

  private static @Nullable Node before(@Nullable Node node, Table table) {
    if (node == null) {
      return null;
    }
    return ORDER.compare(node.table, table) < 0
        ? new Node(node.table, node.left, before(node.right, table))
        : before(node.left, table);
  }

  private static @Nullable Node behind(@Nullable Node node, Table table) {
    if (node == null) {
      return null;
    }
    return ORDER.compare(node.table, table) > 0
        ? new Node(node.table, behind(node.left, table), node.right)
        : behind(node.right, table);
  }

  private static @Nullable Node join(@Nullable Node left, @Nullable Node right) {
    if (left == null || right == null) {
      return left == null ? right : left;
    }
    return left.rank() > right.rank()
        ? new Node(left.table, left.left, join(left.right, right))
        : new Node(right.table, join(left, right.left), right.right);
  }
}
