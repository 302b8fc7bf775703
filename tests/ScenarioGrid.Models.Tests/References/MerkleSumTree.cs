using System.Buffers.Binary;
using System.Security.Cryptography;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// A Merkle sum tree, with which a custodian proves its liabilities to each customer. Every node has a hash and a sum.
/// </summary>
/// <remarks>
/// <code>
/// leaf = (SHA-256(0, owner, balance), balance)
/// node = (SHA-256(1, left hash, left sum, right hash, right sum), left sum + right sum)
/// </code>
/// <para>
/// Both child sums are hashed. If only their total were, the custodian could show different sums to different
/// customers. A node without a sibling moves up unchanged. Source: Chalkias, Chatzigiannis and Ji, "Broken proofs of
/// solvency in blockchain custodial wallets and exchanges" (2022).
/// </para>
/// </remarks>
public sealed class MerkleSumTree
{
    private readonly List<Node[]> _levels;

    /// <summary>Builds the tree from account balances in cents.</summary>
    public MerkleSumTree(IReadOnlyList<(ulong Owner, long Balance)> accounts)
    {
        _levels = [[.. accounts.Select(a => Leaf(a.Owner, a.Balance))]];
        while (_levels[^1].Length > 1)
        {
            _levels.Add([.. _levels[^1].Chunk(2).Select(pair => pair.Length == 2 ? Join(pair[0], pair[1]) : pair[0])]);
        }
    }

    /// <summary>Published root. It commits to all accounts, and its sum is the total liabilities.</summary>
    public Node Root => _levels[^1][0];

    /// <summary>
    /// Returns the inclusion proof of an account, which consists of the siblings on its path to the root.
    /// </summary>
    public IReadOnlyList<(Node Neighbour, bool IsLeft)> Proof(int account) =>
        [.. _levels.SkipLast(1).Select((level, height) => (Nodes: level, At: (account >> height) ^ 1))
            .Where(l => l.At < l.Nodes.Length).Select(l => (l.Nodes[l.At], l.At % 2 == 0))];

    /// <summary>Returns true if the proof shows that the published sum includes the account's full balance.</summary>
    public static bool Verify(
        Node root, ulong owner, long balance, IReadOnlyList<(Node Neighbour, bool IsLeft)> proof)
    {
        var node = Leaf(owner, balance);
        foreach (var (neighbour, isLeft) in proof)
        {
            // A negative sibling would cancel part of the account's balance.
            if (neighbour.Sum < 0 || neighbour.Sum > long.MaxValue - node.Sum)
            {
                return false;
            }

            node = isLeft ? Join(neighbour, node) : Join(node, neighbour);
        }

        return node.Sum == root.Sum && node.Hash.AsSpan().SequenceEqual(root.Hash);
    }

    private static Node Leaf(ulong owner, long balance)
    {
        var bytes = new byte[17];
        BinaryPrimitives.WriteUInt64BigEndian(bytes.AsSpan(1), owner);
        BinaryPrimitives.WriteInt64BigEndian(bytes.AsSpan(9), balance);
        return new Node(SHA256.HashData(bytes), balance);
    }

    private static Node Join(Node left, Node right)
    {
        var bytes = new byte[81];
        bytes[0] = 1;
        left.Hash.CopyTo(bytes, 1);
        BinaryPrimitives.WriteInt64BigEndian(bytes.AsSpan(33), left.Sum);
        right.Hash.CopyTo(bytes, 41);
        BinaryPrimitives.WriteInt64BigEndian(bytes.AsSpan(73), right.Sum);
        return new Node(SHA256.HashData(bytes), left.Sum + right.Sum);
    }

    /// <summary>A node of the tree.</summary>
    public sealed record Node(byte[] Hash, long Sum);
}
