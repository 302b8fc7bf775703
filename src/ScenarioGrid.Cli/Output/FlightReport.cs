using ScenarioGrid.Analysis.Calibration;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Output;

/// <summary>The presentation of a flight of liquidity as a table, as JSON and as a shock for a campaign.</summary>
/// <param name="flight">The estimate.</param>
/// <param name="origin">The file of the pool's depths.</param>
/// <param name="start">The start of the crash, in Unix seconds.</param>
/// <param name="venue">The name of the venue in the campaign.</param>
internal sealed class FlightReport(FlightEstimate flight, DataOrigin origin, double start, string venue)
{
    /// <summary>The upper bound of the parameter <c>fraction</c> of the shock.</summary>
    private const double MaxFraction = 0.999;

    /// <summary>The reasons to doubt the result.</summary>
    public IReadOnlyList<CalibrationWarning> Warnings => flight.HoursAfter < FlightEstimate.FlightHours
        ? [new("GAPS", $"{DescribeCoverage(flight, start)}, so the worst hour may be missing")]
        : [];

    private string Shock => $"{{at: 0s, shock: liquidity-flight, venue: {venue}, "
        + $"fraction: {100 * ToFraction(flight.Median):0.#} %, halfLife: 2h}}";

    /// <summary>Returns a clause that states how many hours of each window have data.</summary>
    public static string DescribeCoverage(FlightEstimate flight, double start) =>
        $"the data cover {flight.HoursBefore} of the {FlightEstimate.BaselineHours} hours before "
        + $"{PriceBars.FormatTime(start)} UTC and {flight.HoursAfter} of the {FlightEstimate.FlightHours} after it";

    /// <summary>Prints the remaining depth and the shock.</summary>
    public void Print(Terminal terminal)
    {
        terminal.WriteParagraph($"Flight of liquidity: {DescribeCoverage(flight, start)}.");
        string[][] rows = [FormatHour("Median", flight.Median), FormatHour("Worst", flight.Minimum)];
        terminal.WriteTable(new TextTable(
            "Depth as a share of its median before the start", ["Hour", "Remaining", "Fraction withdrawn"], rows));
        Terminal.WriteLine();
        terminal.WriteParagraph("Set the fraction of the campaign's liquidity-flight, or add this line under 'stress'. "
            + "Its timing is assumed. List the fraction of the worst hour under 'assumptions'.");
        Terminal.WriteLine($"- {Shock}");
    }

    /// <summary>Returns the results in base units, for serialisation as JSON.</summary>
    public object ToDocument() => new
    {
        origin.File,
        Sha256 = origin.Hash,
        Start = DateTime.UnixEpoch.AddSeconds(start),
        flight.HoursBefore,
        flight.HoursAfter,
        flight.Baseline,
        flight.Minimum,
        flight.Median,
        Shock,
        Warnings,
    };

    private static double ToFraction(double remaining) => Math.Clamp(1 - remaining, 0, MaxFraction);

    private static string[] FormatHour(string name, double remaining) =>
        [name, Figures.Format(remaining, Fraction.Info), Figures.Format(ToFraction(remaining), Fraction.Info)];
}
