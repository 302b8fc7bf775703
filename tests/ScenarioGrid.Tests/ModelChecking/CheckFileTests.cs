using System.Numerics;
using System.Text;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Tests.ModelChecking;

public class CheckFileTests
{
    private const string Text = """
        version: 1
        model: small
        constants: {N: 3}
        variables:
          x: 0..N
          mood: calm | wild
          on[N]: false
        define:
          many(least): "count(i in 1..N: on[i]) >= least"
        actions:
          up: x < N -> x = x + 1
          flip(i in 1..N): not on[i] -> on[i] = true
        invariants:
          few: not many(N)
        """;

    [Theory]
    [InlineData("x < N -> x = x + 1", "x < M -> x = x + 1", "11:11: EXPRESSION: 'M' is not a variable")]
    [InlineData("x < N -> x = x + 1", "x -> x = x + 1", "11:7: EXPRESSION: this must be true or false, not a number")]
    [InlineData("x < N -> x = x + 1", "x < N", "11:11: EXPRESSION: '->' is missing; write an action as")]
    [InlineData("x < N -> x = x + 1", "x < N -> y = 1", "11:16: EXPRESSION: 'y' is not a variable")]
    [InlineData("x < N -> x = x + 1", "x < (N -> x = x + 1", "')' is missing")]
    [InlineData("x < N -> x = x + 1", "x < N and -> x = x + 1", "a name or value is missing before '->'")]
    [InlineData("x < N -> x = x + 1", "x = true -> x = x + 1", "a number and a truth value cannot be compared")]
    [InlineData("not many(N)", "not many(N, 1)", "there is no 'many' with 2 arguments")]
    [InlineData("x: 0..N", "x: 5..N", "5:6: RANGE: x starts at 5, outside its range 5..3")]
    [InlineData("x: 0..N", "x: 0..mood", "'mood' is not a variable, constant or definition")]
    [InlineData("few: not many(N)", "few: [not many(N)]", "few takes a formula, not a list")]
    [InlineData("\"count(i in 1..N: on[i]) >= least\"", "{a: b}", "takes a formula, not a map")]
    [InlineData("constants: {N: 3}", "constants: {N: [3]}", "N takes an integer, not a list")]
    [InlineData("invariants:", "fair: [flop]\ninvariants:", "there is no action 'flop' (did you mean 'flip'?)")]
    [InlineData("invariants:", "symmetry: [x]\ninvariants:", "there is no array 'x'")]
    [InlineData("invariants:", "deadlock: falt\ninvariants:", "deadlock must be 'fault', or be left out")]
    [InlineData("actions:", "action:", "UNKNOWN_KEY: unknown key 'action' (did you mean 'actions'?)")]
    [InlineData("version: 1", "version: 2", "1:10:")]
    [InlineData("not many(N)", "on[N + 1]", "on[4] does not exist")]
    [InlineData("not many(N)", "on[x + 4]", "on[4..7] does not exist")]
    [InlineData("on[i] = true", "on[i - 1] = true", "on[0] does not exist")]
    [InlineData("on[i] = true", "on[i] = 1", "this must be true or false")]
    [InlineData("x = x + 1", "x = true", "this must be a number")]
    [InlineData("x: 0..N", "x: 5", "5:3: NAME")]
    [InlineData("x: 0..N", "x: 0..N =", "something is missing at the end")]
    [InlineData("x: 0..N", "x: 0..N / 0", "this must be a constant")]
    [InlineData("x: 0..N", "x: 0..9223372036854775807 + 1", "between -(2^63 - 1) and 2^63 - 1")]
    [InlineData("x: 0..N", "x: -9223372036854775808..0", "between -(2^63 - 1) and 2^63 - 1")]
    [InlineData("on[N]: false", "on[0]: false", "at least 1")]
    [InlineData("on[N]: false", "on[4294967297]: false", "at most 64")]
    [InlineData("{N: 3}", "{N: 3, x: 0}", "'x' is already a constant")]
    [InlineData("calm | wild", "calm | x", "'x' is already a variable")]
    [InlineData("calm | wild", "calm | N", "'N' is already a constant")]
    [InlineData("calm | wild", "true | false", "'true' is already a keyword")]
    [InlineData("define:", "define:\n  x: 0", "'x' is already a definition")]
    [InlineData("define:", "define:\n  min(a, b): 0", "'min' is a built-in function")]
    [InlineData("define:", "  y: up | down\ngoals: {g: mood = down}\ndefine:", "'down' is not a value of mood")]
    [InlineData("define:", "  y: calm | dull\ngoals: {g: mood = y}\ndefine:", "cannot be mixed")]
    [InlineData("up:", "flip:", "'flip' is already an action")]
    [InlineData("flip(i in 1..N)", "flip(i in 1..N, i in 1..2)", "'i' is declared twice")]
    [InlineData("invariants:", "replay: {actions: {flop: {}}}\ninvariants:", "there is no action 'flop'")]
    [InlineData("invariants:", "never-enabled: {flop: true}\ninvariants:", "there is no action 'flop'")]
    [InlineData("invariants:", "never-enabled: {up: x = 0}\ninvariants:", "a condition on constants")]
    [InlineData("invariants:", "symmetry: [on, on]\ninvariants:", "listed twice")]
    [InlineData("invariants:", "symmetry: [on]\ngoals: {g: 'on[1] and on[2]'}\ninvariants:", "cannot be verified")]
    [InlineData("invariants:", "symmetry: [on]\ngoals: {g: 'on[x]'}\ninvariants:", "depends on the state")]
    [InlineData("invariants:", "  b(i in 1..N): on[i] -> x = i\nsymmetry: [on]\ninvariants:", "cannot be verified")]
    public void A_model_error_is_reported_with_its_location(string original, string replacement, string problem)
    {
        var problems = new DiagnosticBag();

        var bytes = Encoding.UTF8.GetBytes(Text.Replace(original, replacement, StringComparison.Ordinal));
        var model = CheckFile.Read("m", bytes, new Dictionary<string, BigInteger>(), problems);

        Assert.Null(model);
        Assert.Contains(problems.Sorted(), p => p.ToString().Contains(problem, StringComparison.Ordinal));
    }

    [Fact]
    public void Overriding_an_unknown_constant_is_an_error()
    {
        var problems = new DiagnosticBag();

        Assert.Null(CheckFile.Read(
            "m", Encoding.UTF8.GetBytes(Text), new Dictionary<string, BigInteger> { ["M"] = 4 }, problems));
        Assert.Contains(
            "there is no constant 'M'", Assert.Single(problems.Sorted()).ToString(), StringComparison.Ordinal);
        var sweep = CheckConstants.ReadSweep("m", "sweep: {N: [many]}"u8.ToArray(), problems);
        Assert.Equal([BigInteger.Zero], sweep.Single().Values);
    }

    [Fact]
    public void An_out_of_range_assignment_fails_with_its_trace()
    {
        var outcome = ModelTests.Explore(Text.Replace("x < N ->", "x <= N ->", StringComparison.Ordinal));

        var fault = outcome.Rules[^1];
        Assert.Equal(("range", false, 4), (fault.Name, fault.Holds, fault.Trace.Count));
        Assert.False(outcome.IsExhaustive);
    }

    [Fact]
    public void A_deadlock_fails_the_check_if_the_model_requests_it()
    {
        var outcome = ModelTests.Explore(Text + "\ndeadlock: fault\n");

        var last = outcome.Rules[^1];
        Assert.Equal(("deadlock", false, 7), (last.Name, last.Holds, last.Trace.Count));
    }
}
