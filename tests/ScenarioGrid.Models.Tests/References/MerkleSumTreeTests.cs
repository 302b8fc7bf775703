using ScenarioGrid.Models.Bridges;

namespace ScenarioGrid.Models.Tests.References;

public class MerkleSumTreeTests
{
    private static readonly Gen<long[]> Balances = Gen.Long[0, 1_000_000_000].Array[1, 40];

    [Fact]
    public void The_root_matches_an_independent_implementation()
    {
        // The expected hash was computed in Python with hashlib and struct, for owners 1 to 5.
        var root = Tree(100, 250, 0, 5000, 49).Root;
        Assert.Equal(5399, root.Sum);
        Assert.Equal(
            "2b838def64ca061fbd68e72e3a0a5609c7551ca2d6be0543cdbede29573d3fc5", Convert.ToHexStringLower(root.Hash));
    }

    [Fact]
    public void A_proof_verifies_only_for_the_correct_owner_and_balance() => Balances.Sample(balances =>
    {
        var tree = Tree(balances);
        Assert.Equal(balances.Sum(), tree.Root.Sum);
        for (var account = 0; account < balances.Length; account++)
        {
            var owner = (ulong)account + 1;
            var proof = tree.Proof(account);
            Assert.True(MerkleSumTree.Verify(tree.Root, owner, balances[account], proof));
            Assert.False(MerkleSumTree.Verify(tree.Root, owner, balances[account] + 1, proof));
            Assert.False(MerkleSumTree.Verify(tree.Root, owner + 1, balances[account], proof));
        }
    });

    [Fact]
    public void An_altered_balance_is_detected_only_by_its_owner() => Balances.Sample(balances =>
    {
        var reported = balances.ToArray();
        reported[^1]++;
        var tree = Tree(reported);
        Assert.Equal(Enumerable.Range(0, balances.Length - 1), Enumerable.Range(0, balances.Length)
            .Where(a => MerkleSumTree.Verify(tree.Root, (ulong)a + 1, balances[a], tree.Proof(a))));
    });

    [Fact]
    public void A_negative_account_cannot_hide_liabilities()
    {
        var tree = Tree(500, -400, 300, 0);
        Assert.Equal(400, tree.Root.Sum);
        Assert.False(MerkleSumTree.Verify(tree.Root, 1, 500, tree.Proof(0)));
    }

    [Fact]
    public void Omitted_accounts_are_detected_as_often_as_the_custodian_model_predicts()
    {
        // There are 64 accounts of a million each, and 8 are omitted. Each owner verifies with a probability of 10 %.
        const int Accounts = 64;
        const int Omitted = 8;
        const int Proofs = 4000;
        var tree = new MerkleSumTree(
            [.. Enumerable.Range(Omitted, Accounts - Omitted).Select(o => ((ulong)o, 1_000_000L))]);
        bool[] misses = [.. Enumerable.Range(0, Accounts).Select(owner => !Enumerable.Range(0, Accounts - Omitted)
            .Any(place => MerkleSumTree.Verify(tree.Root, (ulong)owner, 1_000_000, tree.Proof(place))))];
        var random = new Random(7);
        var found = Enumerable.Range(0, Proofs).Count(_ => misses.Count(m => random.NextDouble() < 0.1 && m) > 0);

        var custodian = new Custodian(new()
        {
            Liabilities = new(Accounts * 1e6),
            MisappropriatedShare = new(Omitted / (double)Accounts),
            LossChasingRate = new(0),
            VerifyingShare = new(0.1),
            LargestAccount = new(1e6),
            LeakRate = new(0),
        });
        new Harness(custodian).Set(custodian.MarketPrice, 1).Start().Set(custodian.MarketPrice, 0).Step();
        var risk = custodian.DetectionProbability.Span[0];
        Assert.Equal(1 - Math.Pow(0.9, Omitted), risk, 1e-12);
        Assert.Equal(risk, (double)found / Proofs, 4 * Math.Sqrt(risk * (1 - risk) / Proofs));
    }

    /// <summary>Builds a tree whose owners are numbered from 1.</summary>
    private static MerkleSumTree Tree(params long[] balances) =>
        new([.. balances.Select((b, i) => ((ulong)i + 1, b))]);
}
