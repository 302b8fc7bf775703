using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Models;
using static ScenarioGrid.Tests.Rules.RuleCampaigns;

namespace ScenarioGrid.Tests.Rules;

/// <summary>Tests of the values, the units and the errors of a rule's formulas.</summary>
public sealed class RuleFormulaTests
{
    private const string Counter = "every: 1h, start: {n: 0}, step: {n: n + 1}, measures: {n: max}";

    private const string Walk = "every: 7m, start: {x: normal()}, step: {x: x + normal() + event(9 /d) - uniform()}";

    [Theory]
    [InlineData("1 + 2 * 3 - 8 / 4 / 2", 6)]
    [InlineData("-2 * -3-1", 5)]
    [InlineData("2.5M USD / 50k USD + 30 bps + 2%", 50.023)]
    [InlineData("24 USD/d * dt", 1)]
    [InlineData("876 %/yr * dt", 0.001)]
    [InlineData("2 /d", 730)]
    [InlineData("90m + 1.8e3 s", 7200)]
    [InlineData("(1 < 2) + (2 <= 2) + (2 > 2) + (3 >= 2) + (1 = 1) + (1 != 1)", 4)]
    [InlineData("1 or 0 and 0", 1)]
    [InlineData("not 1 > 2 and true", 1)]
    [InlineData("min(3, 1, 2) + max(3, 5) + clamp(9, 0, 4) + abs(-7)", 17)]
    [InlineData("ln(exp(2)) + sqrt(9 USD * 4 USD) / 1 USD", 8)]
    [InlineData("pow(-2, 3) + pow(-3, 2) + pow(4, 0.5)", 3)]
    [InlineData("if(0 > 1, ln(-1), 5) + (0 and ln(-1))", 5)]
    [InlineData("500 USD / eth.price - chain-a.isUp", -0.75)]
    public void A_formula_has_the_value_of_its_arithmetic(string formula, double expected)
    {
        var campaign = TestCampaigns.Parse(Create(Measure(formula)));

        Assert.Equal(expected, Estimate(campaign, "r.x.mean"), tolerance: 1e-9);
    }

    [Theory]
    [InlineData("1 USD + 2h", 8, "USD and a duration")]
    [InlineData("if(1 USD, 1, 2)", 3, "must be a plain number, but is USD")]
    [InlineData("exp(dt)", 4, "but is a duration")]
    [InlineData("event(0.5)", 6, "must be a rate")]
    [InlineData("sqrt(dt)", 0, "square root of a duration")]
    [InlineData("5 blocks", 2, "'blocks' is not a unit")]
    [InlineData("1 < 2 < 3", 6, "a < b and b < c")]
    [InlineData("2 ^ 3", 2, "pow(x, exponent)")]
    [InlineData("1 + floor(2)", 4, "no function 'floor'")]
    [InlineData("clamp(1, 2)", 0, "clamp(x, low, high)")]
    [InlineData("1 + x", 4, "needs an initial value under start")]
    [InlineData("eth.prize", 0, "did you mean 'price'")]
    [InlineData("dt-eth.price", 0, "spaces around the minus sign")]
    [InlineData("r.x", 0, "only the rules above it")]
    [InlineData("(1 + 2", 5, "')' is missing")]
    public void A_wrong_formula_is_reported_at_its_place(string formula, int offset, string message)
    {
        var text = Create(Measure(formula));

        var error = GetError(text);

        Assert.Equal((11, text.Split('\n')[10].IndexOf('"') + 2 + offset), (error.Line, error.Column));
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("size: 5, time: 1h", "5", "USD")]
    [InlineData("size: 5 USD, time: 24", "24", "a duration")]
    public void A_parameter_that_lacks_its_unit_is_reported_at_its_value(string parameters, string value, string unit)
    {
        var text = Create($"every: 1h, {parameters}, exposure: size, start: {{sum: 0 USD}}, "
            + "step: {part: size * dt / time, sum: sum + part}, losses: {lost: sum}");

        var error = GetError(text);

        Assert.Equal(text.Split('\n')[10].IndexOf($": {value},", StringComparison.Ordinal) + 3, error.Column);
        Assert.Contains($"used as {unit};", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("step: {x: 1}, measures: {x: max}", "", "length of its step")]
    [InlineData("every: 1h, step: {x: 1}", "", "no effect")]
    [InlineData($"{Counter}, fee: 1 %", "", "depends on fee")]
    [InlineData($"{Counter}, N: 1", "", "already defined")]
    [InlineData($"{Counter}, loses: {{a: 1 USD}}", "", "did you mean 'losses'")]
    [InlineData($"{Counter}, losses: {{a: 1 USD}}", "", "largest possible one")]
    [InlineData($"{Counter}, exposure: eth.price, losses: {{a: 1 USD}}", "", "only numbers and parameters")]
    [InlineData($"{Counter}, exposure: 1 USD, losses: {{a: uniform() * 1 USD}}", "", "only under start and step")]
    [InlineData($"{Counter}, drives: {{pool.sell: 1 USD}}", "", "divide by a price")]
    [InlineData("every: 1h, start: {x: 0}, step: {x: 1}, measures: {x: max}", "", "replaced before")]
    [InlineData("every: 1h, step: {x: min(1, 2)}, measures: {x: max}", "", "in quotes")]
    [InlineData("every: 1h, step: {x: signal}, measures: {x: max}", "", "no shock sends it one")]
    [InlineData(Counter, "  stress: [{at: 1h, shock: signal, rule: r}]", "no formula reads signal")]
    [InlineData("every: 1h, step: {x: 1}, measures: {x: final}", "limits: [r.x.p50 > 0.5]", "can hide a worse one")]
    [InlineData(Counter, "limits: [r.n.p50 > 2]", "at its best moment")]
    [InlineData("every: 1h, exposure: 9 USD, losses: {x: 1 USD/h * dt}", "", "the amount of one step")]
    [InlineData($"{Walk}, measures: {{x: max}}", "limits: [r.x.mean < 9]", "can miss a rare event")]
    [InlineData(
        "every: 1h, step: {x: 1 USD}, measures: {x: max}", "measures: {all: 2 * r.x}\nlimits: [all.p50 < 9 USD]",
        "must name a loss")]
    public void A_rule_that_could_mislead_is_refused(string keys, string rest, string message) =>
        Assert.Contains(message, GetError(Create(keys, rest)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("step: {x: \"if(ln(-1) < 0, 1, 0)\"}, measures: {x: max}", "not a finite number")]
    [InlineData("step: {x: \"min(1, 0 / 0)\"}, measures: {x: max}", "not a finite number")]
    [InlineData("step: {x: \"max(sqrt(-1), 1)\"}, measures: {x: max}", "not a finite number")]
    [InlineData("step: {x: \"pow(ln(-1), 0)\"}, measures: {x: max}", "not a finite number")]
    [InlineData("step: {x: event(-1 /d)}, measures: {x: max}", "not a finite number")]
    [InlineData("exposure: 1 USD, losses: {x: 2 USD}", "is 2 USD, above the exposure of 1 USD")]
    [InlineData("exposure: 1 USD, losses: {x: -2 USD}", "is -2, below 0")]
    [InlineData("drives: {pool.halted: 2}", "is 2, above 1")]
    public void An_invalid_result_is_an_error_that_names_its_formula(string keys, string message)
    {
        var campaign = TestCampaigns.Parse(Create($"every: 1h, {keys}"));

        Assert.Matches($"the formula '.+' under .*{message}", CellRunner.Run(new ScenarioPlan(campaign))[0].Error);
    }

    [Theory]
    [InlineData("final")]
    [InlineData("min")]
    [InlineData("max")]
    public void The_steps_and_their_random_numbers_do_not_depend_on_the_tick(string aggregation)
    {
        double Run(string tick) =>
            Estimate(TestCampaigns.Parse(Create($"{Walk}, measures: {{x: {aggregation}}}", tick: tick)), "r.x.mean");

        Assert.Equal([Run("1m"), Run("1m")], [Run("10m"), Run("5h")]);
    }

    [Theory]
    [InlineData("70m", "30m", 1)]
    [InlineData("60m", "30m", 1)]
    [InlineData("30m", "2h", 2)]
    public void A_signal_reaches_the_steps_within_it_and_at_least_one(string at, string length, int steps)
    {
        var stress = $"  stress: [{{at: {at}, shock: signal, rule: r, for: {length}}}]";

        var campaign = TestCampaigns.Parse(Create(Counter.Replace("n + 1", "n + signal"), stress, tick: "10m"));

        Assert.Equal(steps, Estimate(campaign, "r.n.mean"));
    }

    /// <summary>The steps are on the hour, and each signal lasts 20 minutes.</summary>
    [Theory]
    [InlineData("70m", "90m")]
    [InlineData("70m", "100m")]
    [InlineData("50m", "70m")]
    [InlineData("90m", "110m")]
    [InlineData("70m", "80m")]
    [InlineData("70m", "90m", "110m")]
    public void Each_short_signal_counts_once_whether_or_not_it_adjoins_another(params string[] onsets)
    {
        var signals = onsets.Select(at => $"{{at: {at}, shock: signal, rule: r, for: 20m}}");
        var stress = $"  stress: [{string.Join(", ", signals)}]";

        var campaign = TestCampaigns.Parse(Create(Counter.Replace("n + 1", "n + signal"), stress, tick: "10m"));

        Assert.Equal(onsets.Length, Estimate(campaign, "r.n.mean"));
    }

    [Fact]
    public void The_size_of_a_block_changes_no_bit()
    {
        var campaign = TestCampaigns.Parse(Create($"{Walk}, measures: {{x: mean}}, drives: {{pool.sell: abs(x)}}"));

        var hashes = Enumerable.Range(1, 3).Select(i => CellResult.Hash(CellRunner.Run(new(campaign, 8 * i))));

        Assert.Single(hashes.Distinct());
    }

    [Fact]
    public void Events_occur_at_their_rate()
    {
        // A step of 1 min has an event with a chance of 1 - exp(-0.1), or 57.1 in 600 steps. The standard error is 1.5.
        var text = Create("every: 1m, start: {n: 0}, step: {n: n + event(6 /h)}, measures: {n: final}");

        Assert.Equal(57.1, Estimate(TestCampaigns.Parse(text), "r.n.mean"), tolerance: 5);
    }

    [Fact]
    public void A_rule_reads_the_latest_value_of_a_rule_above_it_whatever_their_names()
    {
        var text = Create(Counter, "    a: {kind: rule, every: 1h, step: {x: 2 * r.n}, measures: {x: final}}");

        Assert.Equal(20, Estimate(TestCampaigns.Parse(text), "a.x.mean"));
    }

    [Fact]
    public void The_orders_of_all_steps_arrive_in_the_next_tick_and_are_read_as_a_total()
    {
        // Nine ticks of six steps arrive within the horizon.
        var text = Create("every: 10m, step: {x: pool.volume}, measures: {x: final}, drives: {pool.buy: 100 USD}");

        Assert.Equal(5400, Estimate(TestCampaigns.Parse(text), "r.x.mean"), tolerance: 1e-6);
    }

    [Fact]
    public void A_parameter_can_be_changed_in_a_what_if()
    {
        var inputs = new WhatIfInputs(TestCampaigns.Parse(Create($"fee: 2 %, {Measure("fee")}")));

        var changed = TestCampaigns.Parse(WhatIfEditor.Apply(inputs, [new(EditKind.Today, "r.fee", "3 %")]));

        Assert.Equal(0.03, Estimate(changed, "r.x.mean"), tolerance: 1e-12);
    }

    [Theory]
    [InlineData(1, 1500, "nests more than 200 levels")]
    [InlineData(1, 2500, "at most 4,000 characters")]
    [InlineData(11, 100, "at most 2,000 names")]
    public void The_size_of_the_rules_is_bounded(int rules, int terms, string message)
    {
        var formula = string.Join('+', Enumerable.Repeat('1', terms));
        var others = Enumerable.Range(1, rules - 1).Select(i => $"    r{i}: {{kind: rule, {Measure(formula)}}}");

        var error = GetError(Create(Measure(formula), string.Join('\n', others)));

        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_steps_of_a_rule_are_bounded_in_every_configuration()
    {
        var text = Create(Counter, "sweep: {r.every: [1h, 1s]}").Replace("horizon: 10h", "horizon: 200d");

        Assert.Contains("17,280,000 steps", GetError(text).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void No_formula_crashes_the_loader_or_the_simulation()
    {
        string[] atoms = ["1", "0", "2.5M USD", "1e308", "1e-320", "5 %", "3h", "dt", "eth.price", "normal()", "7 /d"];
        string[] shapes = ["({0} + {1})", "{0} * {1}", "{0} / {1}", "-{0}", "{0} < {1}", "pow({0}, {1})", "ln({0})"];
        string[] noise =
            ["(", ")", ",", ".", "-", "%", "/s", "e", "M", "not ", "if(", "all(", "[", "é", "\u0661", "=", " "];
        var random = new Random(20230311);
        string Pick(string[] items) => items[random.Next(items.Length)];
        string Generate(int depth) => depth == 0
            ? Pick(atoms)
            : Pick(shapes).Replace("{0}", Generate(depth - 1)).Replace("{1}", Generate(random.Next(depth)));
        var valid = 0;
        for (var attempt = 0; attempt < 1500; attempt++)
        {
            var formula = Generate(random.Next(4));
            formula = attempt % 2 == 0 ? formula : formula.Insert(random.Next(formula.Length + 1), Pick(noise));
            var problems = new DiagnosticBag();
            var campaign = CampaignFile.Read(Create(Measure(formula)), BuiltInComponents.Catalog, problems);
            Assert.True(problems.HasErrors ? problems.Sorted() is [{ Code: "FORMULA",
                Line: 11 }] : campaign is not null, formula);
            valid += problems.HasErrors ? 0 : CellRunner.Run(new ScenarioPlan(campaign!)).Count;
        }

        Assert.InRange(valid, 200, 1300);
    }

    private static string Measure(string formula) => $"every: 1h, step: {{x: \"{formula}\"}}, measures: {{x: final}}";
}
