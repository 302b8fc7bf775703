using System.Globalization;
using System.Numerics;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.ModelChecking;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.ModelChecking;

/// <summary>
/// Tests of the models in the folder <c>models</c> against the results of TLC (the TLA+ model checker) and of an
/// independent checker.
/// </summary>
public class ModelTests
{
    private const string FullSymmetry = "symmetry: [[rm, tm-prepared, sent-prepared]]";

    /// <summary>
    /// Each model file explains its constants. A trace length of 0 means that the first invariant holds.
    /// </summary>
    [Theory]
    [InlineData("die-hard", "", 16, 97, 8, 7)]
    [InlineData("two-phase", "n=2", 56, 154, 8, 0)]
    [InlineData("two-phase", "n=3", 288, 1146, 11, 0)]
    [InlineData("two-phase", "n=4", 1568, 8258, 14, 0)]
    [InlineData("two-phase", "n=5", 8832, 58_146, 17, 0)]
    [InlineData("lending", "", 256, 1181, 17, 7)]
    [InlineData("lending", "TN=1 TD=2 G=1", 120, 308, 13, 0)]
    [InlineData("lending", "G=1", 139, 355, 14, 11)]
    [InlineData("bridge", "n=2 W=3 C=2", 72, 178, 11, 0)]
    [InlineData("bridge", "", 385, 1446, 16, 0)]
    [InlineData("bridge", "C=5", 490, 1849, 19, 8)]
    [InlineData("bridge", "C=0 HONEST=0", 120, 473, 14, 11)]
    [InlineData("governance", "", 22, 43, 9, 7)]
    [InlineData("governance", "VD=1 VP=2 TL=1 EX=2 M=0 BM=5 SNAP=1", 71, 103, 13, 12)]
    [InlineData("pool", "", 68, 301, 14, 0)]
    [InlineData("pool", "UP=1", 79, 377, 9, 2)]
    [InlineData("vault", "", 153, 739, 8, 4)]
    [InlineData("vault", "MA=12 MV=5 VS=10 VA=1", 13_161, 86_538, 14, 0)]
    [InlineData("swap", "", 41, 58, 10, 0)]
    [InlineData("swap", "TB=4", 46, 65, 10, 9)]
    public void State_counts_depth_and_shortest_trace_match_other_checkers(
        string model, string constants, int distinct, int generated, int depth, int trace)
    {
        foreach (var threads in new[] { 1, 3 })
        {
            var outcome = Check(model, constants, threads: threads);

            Assert.True(outcome.IsExhaustive);
            Assert.Equal((distinct, generated, depth),
                (outcome.Progress.Distinct, outcome.Progress.Generated, outcome.Progress.Depth));
            Assert.Equal(trace, outcome.Rules[0].Trace.Count);
            Assert.Equal(model == "die-hard" || trace == 0, outcome.Rules[0].Holds);
            Assert.Equal(model == "die-hard" || trace == 0 ? RunStatus.Pass : RunStatus.Fail, outcome.Verdict);
        }
    }

    /// <summary>
    /// If votes are counted at a snapshot (SNAP=1), two bought votes never reach the quorum, but five do (BM=5).
    /// </summary>
    [Fact]
    public void A_timelock_is_tested_only_if_a_proposal_can_pass()
    {
        const string Constants = "VD=1 VP=2 TL=3 EX=2 SNAP=1";

        var outcome = Check("governance", Constants);

        Assert.Equal(new ExplorationProgress(Distinct: 28, Generated: 47, Depth: 8, Frontier: 0), outcome.Progress);
        Assert.Equal(RunStatus.Open, outcome.Verdict);
        Assert.Equal(
            ["noticed", "vote", "release", "execute"],
            outcome.Rules.Where(rule => rule.NotTested is not null).Select(rule => rule.Name));
        Assert.Equal(RunStatus.Pass, Check("governance", $"{Constants} BM=5").Verdict);
    }

    [Theory]
    [InlineData("two-phase", "n=2", FullSymmetry, 34)]
    [InlineData("two-phase", "n=3", FullSymmetry, 80)]
    [InlineData("two-phase", "n=4", FullSymmetry, 166)]
    [InlineData("two-phase", "n=5", FullSymmetry, 314)]
    [InlineData("bridge", "", "symmetry: [[on]]", 165)]
    [InlineData("bridge", "n=2 W=3 C=2", "symmetry: [[on]]", 48)]
    public void Symmetry_reduction_visits_one_state_per_class(
        string model, string constants, string symmetry, int distinct) =>
        Assert.Equal(distinct, Check(model, constants, symmetry).Progress.Distinct);

    [Fact]
    public void Leads_to_properties_hold_only_with_fairness()
    {
        var text = File.ReadAllText(PathOf("bridge"));
        var unfair = text[..text.IndexOf("fair:", StringComparison.Ordinal)];

        Assert.Equal([true, true, true], Check("bridge", "").Rules.Where(r => r.IsProperty).Select(r => r.Holds));
        Assert.Equal([true, false, false], Explore(unfair).Rules.Where(r => r.IsProperty).Select(r => r.Holds));
    }

    [Fact]
    public void Traces_are_the_same_for_any_number_of_threads()
    {
        string Trace(int threads) => string.Join(' ',
            Check("lending", "", threads: threads).Rules[0].Trace.Select(s => $"{s.Action}:{s.State}"));

        Assert.Equal(Trace(1), Trace(4));
    }

    [Fact]
    public void A_truncated_search_leaves_invariants_unproven()
    {
        var outcome = Check("two-phase", "n=5", maxStates: 1000);

        Assert.False(outcome.IsExhaustive);
        Assert.Null(outcome.Rules[0].Holds);
    }

    [Fact]
    public void States_on_disk_are_read_back()
    {
        using var log = new StateLog(isWide: true, maxChunks: 2);
        for (var i = 0UL; i < 5 * StateLog.ChunkStates; i++)
        {
            log.Add(i, ~i);
        }

        Assert.True(log.SpilledBytes > 0);
        Assert.All([0L, 1, 70_000, 200_000, 5 * StateLog.ChunkStates - 1], i =>
            Assert.Equal(((ulong)i, ~(ulong)i), log[i]));
    }

    internal static CheckOutcome Check(
        string model, string constants, string extra = "", int threads = 1, long maxStates = long.MaxValue) =>
        Explore(File.ReadAllText(PathOf(model)) + extra, constants, threads, maxStates);

    internal static CheckOutcome Explore(
        string text, string constants = "", int threads = 1, long maxStates = long.MaxValue) =>
        Exploration.Run(Read(text, constants), threads, maxStates, memory: 1 << 24, _ => { }, default);

    internal static CheckModel Read(string text, string constants = "")
    {
        var problems = new DiagnosticBag();
        var model = TryRead(text, constants, problems);
        Assert.True(!problems.HasErrors, $"{problems}\n{text}");
        return model!;
    }

    internal static CheckModel? TryRead(string text, string constants, DiagnosticBag problems)
    {
        var values = constants.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(c => c.Split('='))
            .ToDictionary(c => c[0], c => BigInteger.Parse(c[1], CultureInfo.InvariantCulture));
        return CheckFile.Read("model", System.Text.Encoding.UTF8.GetBytes(text), values, problems);
    }

    private static string PathOf(string model) =>
        Path.Combine(Corpus.Root, "examples", "model-checking", $"{model}.yaml");
}
