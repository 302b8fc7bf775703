using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>The costs and benefits of moving from today's configuration to the reported one.</summary>
internal static class CostTables
{
    /// <summary>Number of years of benefit in the present value. This and the discount rate are assumptions.</summary>
    private const int BenefitYears = 5;

    private const double DiscountRate = 0.1;

    /// <summary>Scaling a shorter horizon to a year would assume that its crisis recurs several times a year.</summary>
    private const double MinHorizonYears = 0.9;

    public static TextBlock Create(ReportData data)
    {
        if (data.Outcome.CostBenefits is not [var total, ..] all)
        {
            return TextBlock.Empty;
        }

        var lines = total.Lines.Select(line => (string[])
            [line.Cause, Figures.FormatDollars(line.From), Figures.FormatDollars(line.To), .. Format(line.Increase)]);
        string Describe(CostBenefit change) =>
            ConfigurationText.DescribeDifferences(data, data.FindCell(change.To)!, data.FindCell(change.From)!);
        var changes = all.Select(change => (string[])[Describe(change), .. Format(change.NetBenefit)]);
        TextTable[] tables =
        [
            new("Mean costs", ["Cost", "Today", "After the change", "Difference", "95 % interval"], lines),
            new("The change and its parts", ["Change", "Net benefit", "95 % interval"], changes),
        ];
        TextNote[] notes =
        [
            new("Costs added", Figures.FormatDollars(total.AddedCosts)),
            new("Costs avoided", Figures.FormatDollars(total.Savings)),
            .. GetPresentValue(data, total.NetBenefit),
        ];
        return new TextBlock("costs", "Costs and benefits", tables, notes);
    }

    private static string[] Format(Estimate change) =>
    [
        Figures.FormatChange(change.Value, Usd.Info),
        double.IsFinite(change.High - change.Low)
            ? $"{Figures.FormatChange(change.Low, Usd.Info)} to {Figures.FormatChange(change.High, Usd.Info)}"
            : "too few paths",
    ];

    private static IEnumerable<TextNote> GetPresentValue(ReportData data, Estimate benefit)
    {
        var years = data.Campaign.Grid.Horizon / Tick.SecondsPerYear;
        if (benefit.Low > 0 && years >= MinHorizonYears)
        {
            var value = PresentValue.Compute(DiscountRate, Enumerable.Repeat(benefit.Value / years, BenefitYears));
            var terms = $"{BenefitYears} years of net benefit at {Figures.Format(DiscountRate, Fraction.Info)}";
            yield return new TextNote("Present value", $"{Figures.FormatDollars(value)}, for {terms}");
        }
    }
}
