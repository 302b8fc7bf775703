using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The words for the figures and codes of a <see cref="RunSummary"/>.</summary>
public static class ReadingText
{
    /// <summary>Formats a loss as a share of what its instance secures. It is empty if that is unknown.</summary>
    public static string FormatShare(LossByInstance loss)
    {
        var sign = loss.IsPartial ? "≥" : "";
        return loss.Share is { } share ? sign + Figures.Compact(Figures.FormatSampled(share, Fraction.Info)) : "";
    }

    /// <summary>Returns the symbol of a mark, or an empty text.</summary>
    public static string GetSymbol(Verdict? mark) => mark switch
    {
        Verdict.Pass => "✓",
        Verdict.Fail => "✗",
        Verdict.Undecided => "?",
        _ => "",
    };

    /// <summary>Formats a figure without its mark. One that is too close to call has its interval.</summary>
    public static string FormatValue(Metric metric, Reading reading)
    {
        var value = metric.FormatEstimate(reading) + (reading.IsMedian ? " (median)" : "");
        var adverseEnd = metric.IsHigherBetter == true ? reading.Low : reading.High;
        var isSampled = reading.Source is ReadingSource.Simulation or ReadingSource.Tactic;
        return reading switch
        {
            { IsMissing: true } => "not run",
            _ when !double.IsFinite(reading.Value) => value,
            { IsPartial: true } => FormatBound(metric, reading, value),
            { Mark: Verdict.Undecided } when isSampled && double.IsInfinity(adverseEnd) => $"{value} (too few paths)",
            { Mark: Verdict.Undecided } when metric.FormatInterval(reading) is [_, ..] range => $"{value} ({range})",
            { Headroom: null, Value: not 0, Low: double.NegativeInfinity, High: double.PositiveInfinity } =>
                $"~{value}",
            _ => value,
        };
    }

    /// <summary>Formats a figure with its mark.</summary>
    public static TextValue Format(Metric metric, Reading reading) =>
        new($"{FormatValue(metric, reading)} {GetSymbol(reading.Mark)}".TrimEnd(), reading.Mark);

    /// <summary>Formats the share of a limit that is used or, if it has no share, the headroom.</summary>
    public static string FormatUse(Metric metric, Reading reading) => reading switch
    {
        _ when !double.IsFinite(reading.Value) => "",
        { IsPartial: true, Value: 0, Headroom: >= 0 } => "",
        { IsPartial: true, Headroom: >= 0 } =>
            $"{(reading.Share is null ? "≤" : "≥")} {FormatUse(metric, reading with { IsPartial = false })}",
        { Share: >= 10 and var share } => $"{Figures.FormatSampled(share, Number.Info)}×",
        { Share: > 0.99 and < 1 } => "99%",
        { Share: > 1 and < 1.01 } => "101%",
        { Share: { } share } => share.ToString("0%", CultureInfo.InvariantCulture),
        { Headroom: { } room } =>
            $"{Figures.Compact(Figures.FormatDistance(room, metric.UnitInfo))} {(room < 0 ? "beyond" : "spare")}",
        _ => "",
    };

    /// <summary>Names the case from which a figure comes.</summary>
    public static string NameCase(Reading reading)
    {
        var source = reading.Source switch
        {
            ReadingSource.Exact => "Exact",
            ReadingSource.Tactic => "Attacker's best tactic",
            ReadingSource.AfterHorizon => "After the horizon",
            ReadingSource.Peak => "At its peak",
            ReadingSource.Assumptions => "Assumed inputs varied",
            ReadingSource.TimeStep => "Shorter time step",
            _ => "Scenario",
        };
        return reading.StressCaseLabel switch
        {
            null => source,
            var label when reading.Source is ReadingSource.Simulation or ReadingSource.Exact => label,
            var label => $"{source}, {SettingLabels.ToLowerCase(label)}",
        };
    }

    /// <summary>Returns the status of a configuration with its reason, in a few words.</summary>
    public static string Describe(StatusReason reason) => VerdictWords.FromReason(reason).Text;

    /// <summary>Returns a goal, a role or a topic as a label, such as "Capital efficiency".</summary>
    public static string GetLabel(Enum? code) => code switch
    {
        null => "",
        CellRole.Current => "Today",
        CellRole.Scenario => "Result",
        _ => Prose.Capitalise(JsonValues.ToCode(code).Replace('-', ' ')),
    };

    /// <summary>Names the conditions of a check within a sentence.</summary>
    internal static string NameCondition(ReadingSource source) =>
        SettingLabels.ToLowerCase(NameCase(Reading.Missing with { Source = source }));

    private static string FormatBound(Metric metric, Reading reading, string value) => reading switch
    {
        _ when metric.IsHigherBetter == true => $"≤ {value}",
        { Value: 0 } => $"{value} so far",
        { Value: 1, High: 1 } when metric.UnitInfo.IsCompatibleWith(Fraction.Info) => value,
        _ => $"≥ {value}",
    };
}
