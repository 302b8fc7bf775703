using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.ModelChecking;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.ModelChecking;

/// <summary>Models for which a checker could wrongly report a pass.</summary>
public class SoundnessTests
{
    private const string Counter = """
        variables: {x: 0..3, "a[2]": 0..3}
        actions:
          up: x < 3 -> x = x + 1

        """;

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("1 + 2 * 3 - 4 - 1 = 2 and 24 / 4 / 2 = 3 and -2 * -x = 2 * x")]
    [InlineData("(x - 10) / 4 = if(x = 3, -1, -2) and (x - 10) % 4 <= 0")]
    [InlineData("(true or false and false) and not x > 3")]
    [InlineData("(x + WORD) * (x + WORD) / (x + WORD) = x + WORD")]
    [InlineData("x * WORD % WORD = 0 and x + 9223372036854775807 > 0")]
    [InlineData("(0 - 9223372036854775807 - x) / -1 > 0")]
    [InlineData("x = 0 or 6 / x >= 2")]
    [InlineData("all(i in 1..2: i = 2 or a[i + 1] = 0)")]
    [InlineData("count(i in 9223372036854775806..9223372036854775807: x >= 0) = 2")]
    [InlineData("count(i in 1..1000: x * WORD + i > WORD) = if(x = 0, 0, 1000)")]
    public void Formulas_follow_exact_integer_arithmetic(string formula)
    {
        var text = Counter + $"constants: {{WORD: 1}}\ninvariants: {{exact: '{formula}'}}";

        var outcome = ModelTests.Explore(text, $"WORD={(System.Numerics.BigInteger.One << 256) - 1}");

        Assert.Equal(RunStatus.Pass, outcome.Verdict);
    }

    [Theory]
    [InlineData("  bad: true -> a[1] = 3 / (3 - x)", "division", 4)]
    [InlineData("  bad: 3 % (2 - x) = 7 -> a[1] = 1", "division", 3)]
    [InlineData("  bad: a[x] = 0 -> x = 0", "index", 1)]
    [InlineData("  bad: x > 0 -> a[x * 4294967296 + 1 - 4294967296] = 0", "index", 3)]
    [InlineData("  bad: true -> a[1] = x * 18446744073709551616", "range", 2)]
    [InlineData("  bad(i in 1..2, j in 1..2): x = 1 -> a[i] = 1, a[j] = 2", "assignment", 2)]
    [InlineData("goals: {bad: '1 / (x - 2) = 0'}", "division", 3)]
    [InlineData("leads-to: {bad: 'x = 0 ~> a[x + 1] = 0'}", "index", 3)]
    public void An_undefined_evaluation_fails_with_its_trace(string more, string code, int length)
    {
        var outcome = ModelTests.Explore(Counter + more);

        var error = Assert.Single(outcome.Rules, rule => rule.Kind == RuleKind.Error);
        Assert.Equal((code, length, RunStatus.Fail), (error.Name, error.Trace.Count, outcome.Verdict));
        Assert.Contains("bad", error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void An_error_in_the_last_level_leaves_the_invariants_unproven()
    {
        var outcome = ModelTests.Explore(Counter.Replace("x < 3", "true") + "invariants: {small: x <= 3}");

        Assert.False(outcome.IsExhaustive);
        Assert.Equal(["not proven", "BROKEN"], outcome.Rules.Select(rule => rule.Label));
    }

    /// <summary>The second state has the same 64-bit key as the initial state.</summary>
    [Theory]
    [InlineData(0, 1)]
    [InlineData(5, 1)]
    [InlineData(5, 3)]
    public void Wide_states_with_the_same_hash_stay_distinct(long initial, int threads)
    {
        var colliding = unchecked(initial - (long)0x9E3779B97F4A7C15);
        Assert.Equal(StateSet.ComputeKey((ulong)initial, 0), StateSet.ComputeKey((ulong)colliding, 1));
        var text = $$"""
            variables: {x: 0..9223372036854775807 = {{initial}}, unused: false, lost: false}
            actions: {lose: "true -> x = {{colliding}}, lost = true"}
            invariants: {safe: not lost}
            """;

        var outcome = ModelTests.Explore(text, "", threads);

        Assert.Equal((2, RunStatus.Fail), (outcome.Progress.Distinct, outcome.Verdict));
    }

    [Theory]
    [InlineData("invariants: {p: 'not x > 3 or a[1] = 1'}", "open")]
    [InlineData("invariants: {p: 'not x > 2 or a[1] = 0'}", "pass")]
    [InlineData("invariants: {p: 'x <= 3 and (a[1] != 1 or x = 0)'}", "open")]
    [InlineData("invariants: {p: 'all(i in 1..2: a[i] != 1 or x = 0)'}", "open")]
    [InlineData("invariants: {p: 'all(i in 3..9: x != i or a[1] = 0)'}", "pass")]
    [InlineData("leads-to: {p: 'a[1] = 1 ~> false'}", "open")]
    [InlineData("", "open")]
    [InlineData("  idle: x > 3 -> x = 0\ninvariants: {p: x <= 3}", "open")]
    [InlineData("  idle(i in 1..0): true -> x = 0\ninvariants: {p: x <= 3}", "open")]
    [InlineData("  idle: x > 3 -> x = 0\ninvariants: {p: x <= 2}", "fail")]
    [InlineData("  idle: x > 3 -> x = 0\ninvariants: {p: x <= 3}\nnever-enabled: {idle: true}", "pass")]
    [InlineData("  idle: x > 3 -> x = 0\ninvariants: {p: x <= 3}\nnever-enabled: {idle: 1 = 2}", "open")]
    [InlineData("  idle: x > 2 -> x = 0\ninvariants: {p: x <= 3}\nnever-enabled: {idle: true}", "fail")]
    public void A_model_passes_only_if_its_actions_and_premises_were_exercised(string more, string verdict) =>
        Assert.Equal(verdict, ModelTests.Explore(Counter + more).Verdict.ToCode());

    [Fact]
    public void A_premise_counts_in_every_permutation_of_a_symmetric_state()
    {
        const string Text = """
            variables: {"busy[2]": false}
            actions: {"enter(i in 1..2)": "not any(j in 1..2: busy[j]) -> busy[i] = true"}
            invariants: {exclusive: "not busy[1] or not busy[2]"}
            symmetry: [busy]
            """;

        var outcome = ModelTests.Explore(Text);

        Assert.Equal((2, RunStatus.Pass), (outcome.Progress.Distinct, outcome.Verdict));
    }

    [Fact]
    public void A_leads_to_property_stays_unproven_if_its_graph_exceeds_the_memory_limit()
    {
        var model = ModelTests.Read(Counter + "leads-to: {p: x = 0 ~> x = 3}\nfair: [up]");
        var decided = Exploration.Run(model, threads: 1, maxStates: long.MaxValue, memory: 1 << 24, _ => { }, default);
        var pending = decided with { Rules = [decided.Rules[0] with { Holds = null }] };

        var enough = LivenessChecker.EstimateBytes(states: 4, steps: 3);
        var tooLittle = LivenessChecker.EstimateBytes(states: 4, steps: 2);
        Assert.Equal(RunStatus.Pass, LivenessChecker.Decide(model, pending, enough).Verdict);
        Assert.Equal(RunStatus.Open, LivenessChecker.Decide(model, pending, tooLittle).Verdict);
    }

    [Fact]
    public void The_model_in_the_documentation_gives_the_documented_results()
    {
        var page = File.ReadAllText(Path.Combine(Corpus.Root, "docs", "how-to", "model-checking.md"));
        var text = Assert.Single(Regex.Matches(page, "```yaml\n(.*?)```", RegexOptions.Singleline)).Groups[1].Value;

        Assert.Equal(RunStatus.Pass, ModelTests.Explore(text).Verdict);
        Assert.Equal(RunStatus.Fail, ModelTests.Explore(text, "C=3").Verdict);
    }
}
