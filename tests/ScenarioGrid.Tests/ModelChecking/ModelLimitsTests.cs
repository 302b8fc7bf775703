using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Tests.ModelChecking;

/// <summary>Short files that would expand to enormous models.</summary>
[Trait("Run", "Nightly")]
public class ModelLimitsTests
{
    private const string Head = "variables: {v: 0..1}\nactions:\n  a: v = 0 -> v = 1\n";

    private static readonly Dictionary<string, string> Models = new()
    {
        ["doubling argument"] = Invariant("d(x): x + x", $"{Nest("d(", "v", ")", 40)} >= 0"),
        ["squared constant"] = Invariant("d(x): x * x", $"{Nest("d(", "3", ")", 40)} >= v"),
        ["squared variable"] = Invariant("d(x): x * x", $"{Nest("d(", "v + 4294967296", ")", 9)} >= 0"),
        ["doubling definitions"] = Invariant(
            string.Join("\n  ", Enumerable.Range(1, 60).Select(i => $"d{i}: d{i - 1} + d{i - 1}").Append("d0: 0")),
            "d60 = v"),
        ["recursive definition"] = Invariant("d(x): d(x) + d(x)", "d(v) = 0"),
        ["deep argument"] = Invariant($"d(x): x{Repeat(" + 1", 100)}", $"{Nest("d(", "v", ")", 50)} >= 0"),
        ["nested quantifiers"] = Invariant("d: 0", Nest("all(i in 1..9: ", "v <= i", ")", 12)),
        ["constant quantifiers"] = Invariant("d: 0", Nest("all(i in 1..9: ", "true", ")", 12)),
        ["endless range"] = Invariant("d: 0", $"all(i in 1..{Repeat("9", 30)}: true)"),
        ["long literal"] = Invariant("d: 0", $"v < {Repeat("9", 200_000)}"),
        ["long sum"] = Invariant("d: 0", $"v{Repeat(" + v", 50_000)} >= 0"),
        ["deep brackets"] = Invariant("d: 0", Nest("(", "true", ")", 50_000)),
        ["deep negation"] = Invariant("d: 0", $"{Repeat("- ", 50_000)}v = 0"),
        ["deep logical negation"] = Invariant("d: 0", $"{Repeat("not ", 20_000)}v = 0"),
        ["long conjunction"] = Invariant("d: 0", $"{Repeat("v = 1 and ", 20_000)}v = 1"),
        ["one action instance too many"] = Head + "  b(i in 1..10000): i = 10000 -> v = 0",
        ["action range beyond 32 bits"] = Head + "  b(i in 1..4294967297): true -> v = 0",
        ["many parameters"] = Head + "  b(i in 1..999, j in 1..999, k in 1..999, l in 1..0): true -> v = 0",
        ["large actions"] = Head + "  b(i in 1..5000): 'any(j in 1..1000: v = i + j) -> v = 0'",
    };

    public static TheoryData<string> Names => [.. Models.Keys];

    [Theory]
    [Trait("Length", "Long")]
    [MemberData(nameof(Names))]
    public void A_model_that_expands_too_far_is_rejected_with_bounded_work(string name)
    {
        var problems = new DiagnosticBag();
        var before = GC.GetAllocatedBytesForCurrentThread();

        var model = ModelTests.TryRead(Models[name], "", problems);

        // Allocation measures the work independently of the machine's speed. Nearly all of it is short-lived.
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 512L << 20);
        Assert.Null(model);
        Assert.Contains("too large", Assert.Single(problems.Sorted()).Message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void The_last_of_the_permitted_action_instances_is_checked()
    {
        var text = "variables: {v: 0..1}\nactions: {'a(i in 1..10000)': 'v + i > 9999 -> v = 1'}\n"
            + "invariants: {i: v = 0}";

        Assert.Equal("a(10000)", ModelTests.Explore(text).Rules[0].Trace[^1].Action);
    }

    [Fact]
    public void A_sweep_with_too_many_combinations_is_rejected()
    {
        var axes = Enumerable.Range(0, 70).Select(i => $"c{i}: [0, 1]");
        var bytes = System.Text.Encoding.UTF8.GetBytes($"sweep: {{{string.Join(", ", axes)}}}");
        var problems = new DiagnosticBag();

        CheckConstants.ReadSweep("m", bytes, problems);

        Assert.Equal("RANGE", Assert.Single(problems.Sorted()).Code);
    }

    private static string Invariant(string definitions, string formula) =>
        $"{Head}define:\n  {definitions}\ninvariants:\n  i: '{formula}'";

    private static string Nest(string open, string inner, string close, int depth) =>
        Repeat(open, depth) + inner + Repeat(close, depth);

    private static string Repeat(string text, int count) => string.Concat(Enumerable.Repeat(text, count));
}
