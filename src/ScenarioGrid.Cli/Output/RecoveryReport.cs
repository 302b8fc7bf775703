using ScenarioGrid.Analysis.Calibration;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Output;

/// <summary>The presentation of a pool's recovery as tables, as JSON and as YAML that a campaign can include.</summary>
/// <param name="fit">The estimates.</param>
/// <param name="origin">The file of the pool's prices.</param>
/// <param name="minMove">The smallest move that counted as an event.</param>
internal sealed class RecoveryReport(RecoveryFit fit, DataOrigin origin, double minMove)
{
    private const string Advice = "The minimum move should be at least three times the pool's fee. Do not apply one "
        + "pool's half-life to an aggregator of a major token.";

    /// <summary>The reasons to doubt the result.</summary>
    public IReadOnlyList<CalibrationWarning> Warnings => fit.Curve switch
    {
        { HasHalfLife: true } => [],
        { Recovers: true } => [new("NO_HALF_LIFE", "the recovery is too fast or too slow to measure its half-life")],
        _ => [new("NO_HALF_LIFE", "more than 90 % of a move lasts, so there is too little recovery for a half-life")],
    };

    private string Sample => $"{fit.Events} moves of at least {Figures.FormatExact(minMove, Fraction.Info)}";

    /// <summary>Prints the observed and the fitted recovery, and the estimates.</summary>
    public void Print(Terminal terminal)
    {
        terminal.WriteParagraph($"Recovery after {Sample}. {Advice}");
        terminal.WriteTable(new TextTable(
            "Share of a move that remains",
            ["After", "Median", "Fitted"],
            RecoveryEvents.Lags.Zip(fit.Medians, FormatLag)));
        string[][] parameters =
        [
            FormatEstimate("lastingShare", fit.LastingShare, Fraction.Info),
            FormatEstimate("refillHalfLife", fit.HalfLife, Second.Info),
            FormatEstimate("refillTime of a pool", fit.RefillTime, Second.Info),
        ];
        terminal.WriteTable(new TextTable("Fitted parameters", ["Parameter", "Estimate", "90 % interval"], parameters));
    }

    /// <summary>Returns the estimates as parameters of instances, and their intervals as assumptions.</summary>
    /// <param name="market">The name of the market that gets the lasting share, or null.</param>
    /// <param name="venue">The name of the pool that gets the refill time, or null.</param>
    /// <param name="isAggregator">True if the venue takes a half-life instead.</param>
    public string ToYaml(string? market, string? venue, bool isAggregator)
    {
        List<string> lines = [$"version: {CampaignFile.Version}", "scenario:", "  instances:"];
        List<string> assumptions = ["# The ends of the 90 % intervals.", "assumptions:"];
        void AddParameter(string instance, string parameter, BootstrapEstimate estimate, Func<double, string> format)
        {
            string[] ends = [format(estimate.Low), format(estimate.High)];
            lines.Add($"    \"{instance}\":");
            lines.Add($"      {parameter}: {format(estimate.Value)}");
            assumptions.Add($"  {instance}.{parameter}: [{string.Join(", ", ends.Distinct())}]");
        }

        if (market is not null)
        {
            AddParameter(market, "lastingShare", fit.LastingShare, share => $"{100 * share:0.#} %");
            lines.Add("      assetClass: long-tail  # lastingShare applies only to this class");
        }

        if (venue is not null && (isAggregator ? fit.HalfLife : fit.RefillTime) is { } refill)
        {
            AddParameter(venue, isAggregator ? "refillHalfLife" : "refillTime", refill, seconds => $"{seconds:0}s");
        }

        string[] comments =
        [
            $"Recovery fitted by scenariogrid calibrate to {Sample}.",
            $"{origin.File}, SHA-256 {origin.Hash}",
            .. Warnings.Select(warning => $"Warning {warning.Code}: {warning.Message}"),
        ];
        var header = string.Concat(comments.Select(CampaignSource.ToComment));
        return header + string.Join('\n', lines.Concat(assumptions)) + "\n";
    }

    /// <summary>Returns the results in base units, for serialisation as JSON.</summary>
    public object ToDocument() => new
    {
        origin.File,
        Sha256 = origin.Hash,
        MinMove = minMove,
        fit.Events,
        fit.LastingShare,
        HalfLife = fit.HalfLife ?? JsonOutput.Null,
        RefillTime = fit.RefillTime ?? JsonOutput.Null,
        Remaining = RecoveryEvents.Lags.Zip(fit.Medians, DescribeLag),
        Warnings,
    };

    private static string[] FormatEstimate(string name, BootstrapEstimate? estimate, UnitInfo unit)
    {
        if (estimate is null)
        {
            return [name, "none", ""];
        }

        var interval = $"{Figures.Format(estimate.Low, unit)} to {Figures.Format(estimate.High, unit)}";
        return [name, Figures.Format(estimate.Value, unit), interval];
    }

    private object DescribeLag(double lag, double median) =>
        new { Seconds = lag, Median = median, Fitted = fit.Curve.GetRemaining(lag) };

    private string[] FormatLag(double lag, double median) =>
    [
        QuantityFormat.Text(lag, Second.Info),
        Figures.Format(median, Fraction.Info),
        Figures.Format(fit.Curve.GetRemaining(lag), Fraction.Info),
    ];
}
