using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>A theft in the reported configuration, beside the same theft today.</summary>
/// <param name="Reported">The theft in the reported configuration, or null if that prevents it.</param>
/// <param name="Today">The theft today, or null if nothing is lost today or nothing is compared.</param>
/// <param name="HasToday">True if today's configuration is compared with another.</param>
internal sealed record ComparedTheft(TheftSummary? Reported, TheftSummary? Today, bool HasToday)
{
    /// <summary>The theft that names the attack, its case and its parties.</summary>
    public TheftSummary Shown => Reported ?? Today!;

    /// <summary>The total loss of the victims, as text.</summary>
    public string Total => Format(theft => theft.Victims.Sum(victim => victim.Mean));

    /// <summary>Returns each theft of a run, with the largest loss in either configuration first.</summary>
    public static List<ComparedTheft> List(RunSummary summary)
    {
        var hasToday = summary.Today is { } today && today.Cell != summary.Reported?.Cell;
        var largestFirst = summary.Thefts.OrderByDescending(theft => theft.Victims.Sum(victim => victim.Mean));
        return
        [
            .. largestFirst.GroupBy(theft => theft.Attack).Select(alike => new ComparedTheft(
                alike.FirstOrDefault(theft => theft.Cell == summary.Reported?.Cell),
                alike.FirstOrDefault(theft => theft.Cell != summary.Reported?.Cell), hasToday)),
        ];
    }

    /// <summary>Formats an amount of a theft, as in "$12.7M". With two digits, parts would not add up.</summary>
    public static string FormatAmount(TheftSummary? theft, double dollars) =>
        (theft is { IsPartial: true } ? "≥" : "") + Figures.Compact(Figures.FormatDollars(dollars));

    /// <summary>Returns the parties with their losses, largest first.</summary>
    public IEnumerable<ComparedVictim> ListVictims()
    {
        ComparedVictim Compare(VictimLoss victim, int index)
        {
            double GetMean(TheftSummary? theft) => theft?.Victims[index].Mean ?? 0;
            return new(victim.Party, HasToday ? GetMean(Today) : null, GetMean(Reported), Format(GetMean));
        }

        return Shown.Victims.Select(Compare).OrderByDescending(victim => Math.Max(victim.Before ?? 0, victim.After));
    }

    private string Format(Func<TheftSummary, double> getAmount)
    {
        string FormatOne(TheftSummary? theft) => FormatAmount(theft, theft is null ? 0 : getAmount(theft));
        return HasToday ? $"{FormatOne(Today)} → {FormatOne(Reported)}" : FormatOne(Reported);
    }
}

/// <summary>The mean loss of a party in dollars, today and in the reported configuration.</summary>
internal sealed record ComparedVictim(string Party, double? Before, double After, string Text);
