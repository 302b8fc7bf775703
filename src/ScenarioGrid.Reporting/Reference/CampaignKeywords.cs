namespace ScenarioGrid.Reporting.Reference;

/// <summary>The words that a campaign file is written with.</summary>
public static class CampaignKeywords
{
    /// <summary>Words, what they mean, and how they are written; those of the scenario follow it.</summary>
    public static IReadOnlyList<FileWord> All { get; } =
    [
        new("version", "Version of the format of the file.", "version: 1"),
        new("campaign", "Name of the campaign and of its runs.", "campaign: oracle-window"),
        new("description", "What a reader should learn from it.", "description: How long may the window be?"),
        new("seed", "Begins the random numbers: the same seed gives the same results.", "seed: 7"),
        new("paths", "How many random futures each design goes through.", "paths: 512"),
        new("scenario", "The system, what happens to it, and for how long.", "scenario: {horizon: 25h, ...}"),
        new("scenario.horizon", "Time that is simulated.", "horizon: 7d"),
        new("scenario.tick", "Length of one step of that time.", "tick: 12s"),
        new("scenario.instances", "Parts of the system by name, each of a kind, with its settings and the parts it "
            + "rests on.", "pool: {kind: constant-product-venue, market: eth}"),
        new("scenario.correlations", "Markets whose prices move together.",
            "- {between: [eth, btc], correlation: 0.8}"),
        new("scenario.stress", "Shocks, attacks and crises, and when they strike.",
            "- {at: 1h, shock: price-jump, market: eth, size: -30 %}"),
        new("sweep", "Settings to choose from: each combination is a design that is simulated.",
            "twap.window: [5m, 30m, 2h]"),
        new("presets", "Settings that make sense only together, by name: each package is a design.",
            "careful: {twap.window: 2h}"),
        new("uncertainties", "What nobody knows or can choose: a design must hold whatever it is.",
            "eth.volatility: [60 %/yr, 120 %/yr]"),
        new("current", "Settings that are live today, to compare with.", "current: {twap.window: 30m}"),
        new("measures", "Your own measures: sums of others.", "loss: vaults.badDebt + bridge.stolen"),
        new("costs", "What is lost or paid, in dollars; the report adds it up.", "debt: vaults.badDebt"),
        new("objectives", "What a good design has little or much of.", "robustness: minimise vaults.badDebt.es99"),
        new("limits", "Limits that a design must keep to pass.", "- vaults.badDebt.p99 < 8M USD"),
        new("rareEvent", "Measure that rises on the way to an event too rare for plain simulation.",
            "rareEvent: bridge.stolen"),
    ];
}

/// <summary>A word of campaign files.</summary>
/// <param name="Name">The word, after those that it stands below: "scenario.tick".</param>
/// <param name="Meaning">What it says, in a sentence.</param>
/// <param name="Example">How it is written.</param>
public sealed record FileWord(string Name, string Meaning, string Example);
