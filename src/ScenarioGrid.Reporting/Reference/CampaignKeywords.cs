namespace ScenarioGrid.Reporting.Reference;

/// <summary>The keys of a campaign file, for the reference pages.</summary>
internal static class CampaignKeywords
{
    /// <summary>Every key with its meaning and an example. Nested keys follow their parent.</summary>
    public static IReadOnlyList<CampaignKeyword> All { get; } =
    [
        new("version", "Version of the file format.", "version: 1"),
        new("campaign", "Name of the campaign, which is also used to name its runs.", "campaign: oracle-window"),
        new("description", "The question that the campaign answers.", "description: How long may the window be?"),
        new("seed", "Seed of the random numbers. The same seed gives the same results.", "seed: 7"),
        new("paths", "Number of Monte Carlo paths per configuration.", "paths: 512"),
        new("extraPaths", "Budget of paths for results that the sweep leaves undecided, over all configurations. The "
            + "default follows from the size of the sweep, and 0 adds none.", "extraPaths: 20k"),
        new("draft", "The file still has placeholder values, so the run is at best open.", "draft: true"),
        new("missing", "Facts that the sources lack. With any of them, the run is at best open.",
            "missing: [the oracle of sUSDe]"),
        new("adjustments", "Changes that fit the campaign to its snapshots. The program writes them.",
            "adjustments: [{text: LINK has no oracle, material: true}]"),
        new("snapshots", "The version and the source of each registered instance. The program writes them.",
            "snapshots: [The instance pool is weth-usdc version 3.]"),
        new("exhaustive", "Evaluate every configuration in full. By default, one that clearly fails after few paths "
            + "is stopped.", "exhaustive: true"),
        new("peaks", "Measure each limited loss that can shrink at its peak, as the stress map does.", "peaks: true"),
        new("include", "YAML files with further instances, parameters, correlations and assumptions, such as the "
            + "output of calibrate.", "include: [markets.yaml]"),
        new("scenario", "The simulated system, its stress schedule and its horizon.", "scenario: {horizon: 25h, ...}"),
        new("scenario.horizon", "Total simulated time.", "horizon: 7d"),
        new("scenario.tick", "Length of a time step away from shocks and attacks. The default follows from the "
            + "components.", "tick: 10m"),
        new("scenario.stressTick", "Length of the shortest time step, which is used around shocks and attacks. The "
            + "default is one block.", "stressTick: 1m"),
        new("scenario.instances", "The components of the system by name, each with its kind, its settings and the "
            + "instances it depends on.", "pool: {kind: constant-product-venue, market: eth}"),
        new("scenario.correlations", "Correlations between the returns of markets. A longer list means all its pairs.",
            "- {between: [eth, btc], correlation: 0.8}"),
        new("scenario.stress", "The stress schedule: shocks, attacks and crises, with their start times.",
            "- {at: 1h, shock: price-jump, market: eth, size: -30 %, fall: 40m}"),
        new("scenario.stress.fixed", "Tactics of an attack that keep their values and are not searched. Use all to "
            + "replay an incident.", "fixed: [at, holdTime]"),
        new("scenario.cases", "Named cases, each with the stress entries that occur only in it. A limit, an objective "
            + "or a cost selects one, as in 'bridge.delayMax.p95 in busy-day < 6h'.", "busy-day: [rush]"),
        new("sweep", "Decision variables and their values. Each combination is one configuration.",
            "twap.window: [5m, 30m, 2h]"),
        new("presets", "Named groups of settings that belong together. Each preset is one configuration.",
            "careful: {twap.window: 2h}"),
        new("uncertainties", "Parameters that you cannot control. Their values define the stress cases.",
            "eth.volatility: [60 %/yr, 120 %/yr]"),
        new("assumptions", "Other plausible values of inputs that are guesses. If a limit breaks within their "
            + "ranges, the status is open instead of a pass.", "pool.refillTime: [5m]"),
        new("current", "The configuration that is deployed now, used as the baseline.", "current: {twap.window: 30m}"),
        new("change", "The largest change of a setting in one proposal. A larger change is split into a next step and "
            + "a target.", "vaults.liquidationThreshold: {step: 3 points}"),
        new("goals", "The side of the trade-off on which reports show a measure.", "bridge.queue: scalability"),
        new("labels", "The names of settings in reports.", "guard.governance: Who may pause"),
        new("measures", "Custom measures, defined as sums of other measures.", "loss: vaults.badDebt + bridge.stolen"),
        new("costs", "Losses and expenses in USD, which the report breaks down and totals.", "debt: vaults.badDebt"),
        new("objectives", "Statistics to minimise, maximise or report. The first decides, or the total of the costs. "
            + "Others count only if they have a worth.", "loss: minimise vaults.badDebt.es99"),
        new("limits", "Risk limits that a configuration must meet to pass.", "- vaults.badDebt.p99 < 8M USD"),
        new("store", "The measures to store besides those that the verdict and the report need. By default, all are "
            + "stored.", "store: [pool-*.volume]"),
    ];
}

/// <summary>A key of campaign files.</summary>
/// <param name="Name">The full path of the key, such as "scenario.tick".</param>
/// <param name="Meaning">A short description.</param>
/// <param name="Example">An example in YAML.</param>
public sealed record CampaignKeyword(string Name, string Meaning, string Example);
