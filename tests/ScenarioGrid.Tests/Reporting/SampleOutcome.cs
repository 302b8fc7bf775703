using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Reporting;

/// <summary>Synthetic outcomes from smooth formulas, which let reports be tested without a simulation.</summary>
internal static class SampleOutcome
{
    private static readonly ComponentCatalog Catalog = new(typeof(SampleOutcome).Assembly);
    private static readonly string[] Statistics = ["mean", "p50", "p95", "p99", "es99"];

    /// <summary>
    /// A grid of 9 oracle windows by 6 liquidation thresholds (54 cells). Two cells have time series.
    /// </summary>
    public static RunOutcome TwoAxes() => Create([Window(9), LiquidationThreshold(6)]);

    /// <summary>
    /// The same grid with a preset on it (cell 9), a preset off it (54) and a current configuration (55).
    /// </summary>
    public static RunOutcome WithPresets() => Create([Window(9), LiquidationThreshold(6)], withPresets: true);

    public static RunOutcome OneAxis() => Create([Window(8)]);

    public static RunOutcome NothingSwept() => Create([]);

    /// <summary>Four axes, among them a choice and a switch: 5 x 4 x 2 x 2 = 80 cells.</summary>
    public static RunOutcome FourAxes() => Create([Window(5), LiquidationThreshold(4), Sale(), Breaker()]);

    /// <summary>128 Sobol points over three axes.</summary>
    public static RunOutcome Sampled() =>
        Create([Window(9), LiquidationThreshold(6), Capital()], design: Design.Sobol, points: 128);

    /// <summary>Adds stress cases to the recommended cell, each with a given margin to the first limit.</summary>
    public static RunOutcome AddStressCases(RunOutcome outcome, params (string Name, double Margin)[] cases)
    {
        var choice = outcome.Frontier.Recommendation!;
        var cell = choice.Cell with
        {
            StressCases = [.. cases.Select(c => new StressCaseResult(c.Name, choice.Cell.Objectives,
            [
                choice.Cell.Limits[0] with
                {
                    Margin = c.Margin, Verdict = c.Margin < 0 ? Verdict.Fail : Verdict.Pass,
                },
                choice.Cell.Limits[1],
            ], c.Margin >= 0))],
        };
        outcome = outcome with
        {
            Frontier = outcome.Frontier with
            {
                Cells = [.. outcome.Frontier.Cells.Select(c => c.Index == cell.Index ? cell : c)],
                Recommendation = choice with { Cell = cell },
            },
            Campaign = outcome.Campaign with
            {
                StressCases = new StressCaseSet([], [], [.. cases.Select(c => new StressCase(c.Name, []))]),
            },
        };
        return outcome.Reassess();
    }

    /// <summary>100 x 100 = 10,000 cells.</summary>
    public static RunOutcome Large() => Create([Window(levels: 9, logLevels: 100), LiquidationThreshold(100)]);

    /// <summary>No cell meets the limit of 1 USD, and every seventh cell ends with an error.</summary>
    public static RunOutcome Failing() => Create([Window(9), LiquidationThreshold(6)], limit: 1, failEvery: 7);

    public static RunOutcome FailingWithoutErrors() => Create([Window(9), LiquidationThreshold(6)], limit: 1);

    public static RunOutcome WithoutObjectives() => Create([Window(4)], withObjectives: false);

    public static RunOutcome SampledWithoutObjectives() =>
        Create([Window(9), LiquidationThreshold(6)], design: Design.Sobol, points: 16, withObjectives: false);

    public static RunOutcome LongNames() => Create(
        [Window(6), LiquidationThreshold(5)],
        owner: "the-collateralised-debt-vaults-of-the-second-layer-with-a-very-long-name",
        description: string.Join(
            ' ', Enumerable.Repeat("A campaign whose description goes on for rather a long time.", 6)));

    /// <summary>An outcome in which every text that a user controls is an injection attempt.</summary>
    public static RunOutcome Hostile(string attack) =>
        Create([Window(3), LiquidationThreshold(3)], owner: attack, description: attack, name: attack);

    private static RunOutcome Create(
        Axis[] axes, Design design = Design.Grid, long points = 0, double limit = 2.5e6, int failEvery = 0,
        bool withObjectives = true, bool withPresets = false, string owner = "vaults",
        string description = "How long may the oracle average, and how much may vaults borrow?",
        string name = "oracle-window")
    {
        axes =
        [
            .. axes.Select(a => a with
            {
                Owner = owner, Name = a.Name.Replace("vaults", owner, StringComparison.Ordinal),
            }),
        ];
        var campaign = Campaign(axes, design, points, limit, withObjectives, owner, description, name);
        campaign = !withPresets ? campaign : campaign with
        {
            Current = 55,
            Sweep = campaign.Sweep with
            {
                ExtraCells = [[1200, 0.78], [1800, 0.95]],
                Presets = [new Preset("known", 9), new Preset("between", 54)],
            },
        };
        var grid = new CellGrid(campaign.Sweep, campaign.Seed);
        CellResult[] results =
        [
            .. Enumerable.Range(0, (int)grid.Count).Select(c => failEvery > 0 && c % failEvery == 3
                ? new CellResult(c, [], $"{owner}: equity is not a number on path 17 at tick 204")
                : new CellResult(c, Estimates(campaign, grid, c), null)),
        ];
        var outcome = SampleAssessment.CreateOutcome(campaign, results);
        return outcome with
        {
            Series = Series(campaign, outcome.Frontier, owner),
            Provenance = new Provenance(
                "oracle-window-03", "0.1.0", new string('a', 64), CellResult.Hash(results), "linux-x64, 8 cores, avx2"),
        };
    }

    private static Campaign Campaign(
        Axis[] axes, Design design, long points, double limit, bool withObjectives, string owner, string description,
        string name)
    {
        InstanceSpec[] instances =
        [
            Instance("eth", "sample-market"),
            Instance(owner, "sample-vaults") with
            {
                Slots = new Dictionary<string, IReadOnlyList<string>> { ["market"] = ["eth"] },
            },
        ];
        MeasureSpec[] measures =
        [
            .. instances.SelectMany((s, i) => s.Kind.Ports.Where(p => p.Aggregation != Aggregation.None)
                .Select(p => new MeasureSpec($"{s.Name}.{p.Name}", i, p))),
        ];
        int IndexOfPort(string port) => Array.FindIndex(measures, m => m.Name == $"{owner}.{port}");
        return new Campaign
        {
            Catalog = BuiltInComponents.Catalog,
            Name = name,
            Description = description,
            Seed = 20_200_312,
            Paths = 4096,
            Grid = TimeGrid.Uniform(60, 4320),
            Instances = instances,
            Shocks =
            [
                Shock("crash", owner, 86_400), Shock("second-wave", owner, 90_000), Shock("aftershock", owner, 216_000),
            ],
            Correlations = [],
            Sweep = new Sweep(axes, design, points),
            Objectives = withObjectives
                ?
                [
                    new ObjectiveSpec("robustness", IndexOfPort("badDebt"), "es99", Maximise: false),
                    new ObjectiveSpec("scalability", IndexOfPort("lag"), "p95", Maximise: false),
                    new ObjectiveSpec("efficiency", IndexOfPort("capitalEfficiency"), "mean", Maximise: true),
                ]
                : [],
            Limits =
            [
                new LimitSpec(
                    IndexOfPort("badDebt"), "p99", Comparison.Less, limit,
                    $"{owner}.badDebt.p99 < {QuantityFormat.Text(limit, Usd.Info)}"),
                new LimitSpec(
                    IndexOfPort("capitalEfficiency"), "mean", Comparison.Greater, 0.6,
                    $"{owner}.capitalEfficiency.mean > 60 %"),
            ],
            Measures = measures,
            Statistics = Statistics,
            Text = $"version: 1\ncampaign: {name}\ndescription: {description}\n",
        };
    }

    private static ShockSpec Shock(string name, string owner, double onset) =>
        new($"{name}{(owner == "vaults" ? "" : owner)}", Catalog.Shocks["sample-crash"], [0.4], "eth",
            new StressTime(onset, Jitter: 600));

    private static InstanceSpec Instance(string name, string kind)
    {
        var found = Catalog.Components[kind];
        return new InstanceSpec(
            name, found, [.. found.Parameters.Select(p => p.Default)],
            new Dictionary<string, IReadOnlyList<string>>(), null);
    }

    /// <summary>Creates an axis of listed windows or, with <paramref name="logLevels"/>, a logarithmic range.</summary>
    private static Axis Window(int levels, int logLevels = 0)
    {
        string[] labels = ["1m", "5m", "15m", "30m", "1h", "2h", "4h", "8h", "12h"];
        double[] seconds = [60, 300, 900, 1800, 3600, 7200, 14_400, 28_800, 43_200];
        var axis = Swept("window", Second.Info, levels);
        return logLevels > 0
            ? axis with
            {
                From = 60, To = 43_200, Levels = logLevels, Scale = AxisScale.Log, Suffix = new UnitSuffix("m", 60),
            }
            : axis with { ListedLevels = seconds[..levels], LevelLabels = labels[..levels] };
    }

    private static Axis LiquidationThreshold(int levels) => Swept("liquidationThreshold", Fraction.Info, levels) with
    {
        From = 0.7, To = 0.9, Suffix = new UnitSuffix("%", 0.01),
    };

    private static Axis Capital() => Swept("keeperCapital", Usd.Info, 10) with
    {
        From = 1e6, To = 1e8, Scale = AxisScale.Log, Suffix = new UnitSuffix("USD", 1),
    };

    private static Axis Sale() =>
        Swept("sale", null, 2) with { ListedLevels = [0, 1], LevelLabels = ["english", "dutch-linear"] };

    private static Axis Breaker() =>
        Swept("breaker", null, 2) with { ListedLevels = [0, 1], LevelLabels = ["off", "on"] };

    private static Axis Swept(string parameter, UnitInfo? unit, int levels) => new()
    {
        Name = $"vaults.{parameter}",
        Target = AxisTarget.Instance,
        Owner = "vaults",
        Parameter = Catalog.Components["sample-vaults"].IndexOf(parameter),
        Setting = Catalog.Components["sample-vaults"].Parameters.First(p => p.Name == parameter),
        Levels = levels,
        Unit = unit,
    };

    /// <summary>
    /// Computes the estimates of a cell. The coefficients are arbitrary. They make a longer window trade bad debt
    /// against lag, and a higher threshold trade bad debt against capital efficiency.
    /// </summary>
    private static Estimate[] Estimates(Campaign campaign, CellGrid grid, long cell)
    {
        var settings = grid.Settings(cell);
        double GetSetting(string parameter, double fallback) => grid.Axes.Index()
            .Where(axis => axis.Item.Name.EndsWith("." + parameter, StringComparison.Ordinal))
            .Select(axis => settings[axis.Index]).DefaultIfEmpty(fallback).First();
        var window = GetSetting("window", 1800);
        var threshold = GetSetting("liquidationThreshold", 0.83);
        var capital = GetSetting("keeperCapital", 25e6);
        var breaker = GetSetting("breaker", 1);
        var protection =
            (1 + 0.3 * GetSetting("sale", 1)) * (1 + 0.15 * breaker) * Math.Sqrt(Math.Sqrt(capital / 25e6));

        // A deterministic factor between 0.98 and 1.02 imitates sampling error.
        var noise = 1 + 0.04 * ((cell * 7919 % 97) / 97.0 - 0.5);
        return
        [
            .. campaign.Measures.SelectMany(m => Statistics.Select((_, statistic) => Estimated(
                m.Port.Name switch
                {
                    "badDebt" => (4e5 + 9e6 / Math.Sqrt(window / 60) + 60 * window) * (threshold - 0.55) / 0.3
                        * noise / protection * (1 + 0.45 * statistic),
                    "lag" => window / 2 * (1 + 0.22 * statistic) + 20 * noise,
                    "capitalEfficiency" => threshold * (0.98 - window / 9e5) * (1 - 0.04 * breaker),
                    "saleGain" => threshold * (1 + 0.4 * statistic),
                    "loanGain" => 0.2,
                    "equity" => 4e6 - 9e6 * statistic * (threshold - 0.6),
                    _ => 120.0 - 3 * statistic,
                },
                statistic))),
        ];
    }

    private static Estimate Estimated(double value, int statistic)
    {
        var error = Math.Abs(value) * 0.006 * (1 + statistic);
        return new Estimate(value, value - 1.96 * error, value + 1.96 * error, error, 4096);
    }

    /// <summary>Creates series for the recommended cell and cell 0. Equity turns negative after the shock.</summary>
    private static List<CellSeries> Series(Campaign campaign, Frontier frontier, string owner)
    {
        var series = new List<CellSeries>();
        if (frontier.Recommendation is not { } choice)
        {
            return series;
        }

        // The formulas give the value at time t (in seconds) and standard normal quantile z. The crash is after one
        // day.
        foreach (var cell in new[] { choice.Cell.Index, 0 }.Distinct())
        {
            var loss = cell == 0 ? 5e6 : 2e6;
            series.Add(Fan(cell, $"{owner}.badDebt", campaign,
                (t, z) => t < 86_400 ? 0 : Math.Max(0, loss * (z + 1) * (1 - 8.64e4 / t))));
            series.Add(Fan(cell, $"{owner}.equity", campaign,
                (t, z) => 6e6 + z * (2e5 + 9 * t) - cell * 1e4
                    - (t < 86_400 ? 0 : 8e6 * (1 - 0.5 * (t - 86_400) / 172_800))));
        }

        return series;
    }

    private static CellSeries Fan(long cell, string measure, Campaign campaign, Func<double, double, double> value)
    {
        double[] normalQuantiles = [-2.33, -1.64, -0.67, 0, 0.67, 1.64, 2.33];
        double[] seconds = [.. Enumerable.Range(0, 145).Select(i => i * campaign.Grid.Horizon / 144)];
        return new CellSeries(
            cell, measure, seconds, [.. normalQuantiles.Select(z => seconds.Select(t => value(t, z)).ToArray())]);
    }
}
