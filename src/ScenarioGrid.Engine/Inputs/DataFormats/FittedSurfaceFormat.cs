using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The format of a volatility surface's key <c>quotes</c>.</summary>
/// <remarks>The table holds the fitted parameters and then the figures that describe the fit.</remarks>
internal sealed class FittedSurfaceFormat : IDataFormat
{
    private const int MaxQuotes = 20_000;

    /// <summary>The root mean square error in implied volatility above which a fit causes a warning.</summary>
    private const double MaxFitError = 0.02;

    private static readonly DataKey MinExpiry = new("minExpiry", "the shortest time to expiry that is fitted");
    private static readonly DataKey MaxExpiry = new("maxExpiry", "the longest time to expiry that is fitted");
    private static readonly DataKey MaxDeviations =
        new("maxDeviations", "the largest distance of a fitted strike from the forward, in standard deviations");

    private static readonly DataKey[] Keys = [.. OptionQuoteFile.Keys, MinExpiry, MaxExpiry, MaxDeviations];

    /// <summary>The meaning of the table's values, in their order.</summary>
    private static readonly DataFigure[] Figures =
    [
        new("shortVolatility", "volatility of short expiries", 0, Volatility.Info),
        new("longVolatility", "volatility of long expiries", 0, Volatility.Info),
        new("reversionSpeed", "reversion speed", 0, PerYear.Info),
        new("skew", "skew", 0, Number.Info),
        new("curvature", "curvature", 0, Number.Info),
        new("decay", "decay", 0, Number.Info),
        new("fitError", "fit error in volatility (RMS)", 0, Fraction.Info),
        new("maxFitError", "largest fit error", 0, Fraction.Info),
        new("quotes", "quotes fitted", 0, Count.Info),
        new("quotesOutside", "quotes outside the fitted range", 0, Count.Info),
        new("errorOutside", "error outside the fitted range (RMS)", 0, Fraction.Info),
    ];

    private static readonly NumberTable Encoding = new("fitted-surface 1", Figures.Length);

    public Type DataType => typeof(FittedSurface);

    public ImportedData? Import(SpecNode node, InputFolders folders, DiagnosticBag problems)
    {
        var keys = new DataFileKeys(node, Keys, problems);
        var minYears = (keys.Positive(MinExpiry, Second.Info) ?? 2 * RowSelection.Day) / Tick.SecondsPerYear;
        var maxYears = (keys.Positive(MaxExpiry, Second.Info) ?? 90 * RowSelection.Day) / Tick.SecondsPerYear;
        var maxDeviations = keys.Positive(MaxDeviations, Number.Info) ?? 2;
        if (OptionQuoteFile.Read(keys, folders) is not { } quotes)
        {
            return null;
        }

        var isFitted = quotes.ToLookup(quote => quote.Years >= minYears && quote.Years <= maxYears
            && Math.Abs(quote.LogStrike) <= maxDeviations * quote.Volatility * Math.Sqrt(quote.Years));
        List<VolatilityQuote> fitted = [.. isFitted[true]];
        if (fitted.Count is < SurfaceFit.ParameterCount or > MaxQuotes)
        {
            keys.Error("QUOTE_COUNT", $"{fitted.Count} of {quotes.Count} quotes lie within minExpiry, maxExpiry and "
                + $"maxDeviations, but a fit needs {SurfaceFit.ParameterCount} to {MaxQuotes}; change these keys, "
                + "or check the unit of the prices or volatilities");
            return null;
        }

        var surface = SurfaceFit.Fit(fitted);
        var maxError = Math.Round(fitted.Max(quote => Math.Abs(SurfaceFit.Error(surface, quote))), 4);
        double[] level = [surface.ShortVolatility, surface.LongVolatility, surface.ReversionSpeed];
        double[] smile = [surface.Skew, surface.Curvature, surface.Decay];
        double[] inside = [ComputeError(surface, fitted), maxError, fitted.Count];
        double[] outside = [quotes.Count - fitted.Count, ComputeError(surface, isFitted[false])];
        var table = Encoding.Encode([.. level, .. smile, .. inside, .. outside]);
        return new ImportedData(table, [$"fitted to {fitted.Count} of {quotes.Count} quotes"]);
    }

    public IInputData Decode(Table table) => Encoding.Decode(table, ToSurface);

    public DataSummary Describe(Table table)
    {
        var values = Encoding.Decode(table, values => values);
        var fitError = values[SurfaceFit.ParameterCount];
        var warning = $"the surface misses the quotes by {QuantityFormat.Number(100 * fitError)} volatility points "
            + "(root mean square); fit only the expiries and strikes that the scenario trades";
        var figures = Figures.Zip(values, (figure, value) => figure with { Value = value });
        return new DataSummary("option quotes", [.. figures])
        {
            Warnings = fitError > MaxFitError ? [warning] : [],
        };
    }

    public JsonObject CreateSchema() => DataFileKeys.CreateSchema(Keys);

    private static FittedSurface ToSurface(double[] values)
    {
        if (values.Length != Figures.Length || !Array.TrueForAll(values, double.IsFinite))
        {
            throw new ArgumentException("its values are incomplete");
        }

        var surface = new FittedSurface(values[0], values[1], values[2], values[3], values[4], values[5]);
        return SurfaceFit.IsInRange(surface) ? surface : throw new ArgumentException("a parameter is out of range");
    }

    /// <summary>Returns the root mean square error in implied volatility, or 0 without quotes.</summary>
    private static double ComputeError(FittedSurface surface, IEnumerable<VolatilityQuote> quotes)
    {
        var errors = quotes.Select(quote => SurfaceFit.Error(surface, quote)).DefaultIfEmpty();
        return Math.Round(Math.Sqrt(errors.Average(error => error * error)), 4);
    }
}
