using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The format of a venue's key <c>depth</c>.</summary>
/// <remarks>
/// The table holds the number of rows used, 1 for quotes or 0 for an order book, the fit error and the number of bids.
/// The bands of the bids and of the asks follow.
/// </remarks>
internal sealed class MarketDepthFormat : IDataFormat
{
    private const int HeaderLength = 4;
    private const int BandLength = 3;

    private static readonly NumberTable Encoding =
        new("market-depth 1", HeaderLength + 2 * BandLength * DepthFile.MaxBookRows);

    public Type DataType => typeof(MarketDepth);

    public ImportedData? Import(SpecNode node, InputFolders folders, DiagnosticBag problems)
    {
        var keys = new DataFileKeys(node, DepthFile.Keys, problems);
        if (DepthFile.Read(keys, folders) is not { } read)
        {
            return null;
        }

        var depth = read.Depth;
        var bands = depth.Bids.Concat(depth.Asks).SelectMany(band => new[] { band.Size, band.StartRate, band.EndRate });
        var table = Encoding.Encode([read.Rows, depth.IncludesFees ? 1 : 0, read.FitError, depth.Bids.Count, .. bands]);
        return new ImportedData(table, [read.Origin]);
    }

    public IInputData Decode(Table table) => Encoding.Decode(table, ToDepth);

    public DataSummary Describe(Table table)
    {
        var (values, depth) = Encoding.Decode(table, values => (values, ToDepth(values)));
        DataFigure[] figures =
        [
            new("rows", "rows used", values[0], Count.Info),
            new("depthAt2Percent", "bids down to -2 %", ValueDownTo(depth, 0.98), Usd.Info),
            new("depthAt10Percent", "bids down to -10 %", ValueDownTo(depth, 0.9), Usd.Info),
            new("maxSale", "largest sale that is filled", depth.Bids.Sum(band => band.Size), Usd.Info),
            new("lastImpact", "marginal impact at that size", 1 - depth.Bids[^1].EndRate, Fraction.Info),
        ];
        var fitError = new DataFigure("fitError", "fit error in average impact (RMS)", values[2], Fraction.Info);
        return depth.IncludesFees
            ? new DataSummary("quotes of price impact", [.. figures, fitError])
            : new DataSummary("depth of an order book", figures);
    }

    public JsonObject CreateSchema() => DataFileKeys.CreateSchema(DepthFile.Keys);

    private static MarketDepth ToDepth(double[] values)
    {
        if (values.Length < HeaderLength || (values.Length - HeaderLength) % BandLength != 0
            || !Array.TrueForAll(values, double.IsFinite))
        {
            throw new ArgumentException("its bands are incomplete");
        }

        var bands = values[HeaderLength..].Chunk(BandLength).Select(band => new DepthBand(band[0], band[1], band[2]));
        var bidCount = (int)values[HeaderLength - 1];
        return new MarketDepth([.. bands.Take(bidCount)], [.. bands.Skip(bidCount)], includesFees: values[1] == 1);
    }

    /// <summary>Returns the dollars that sellers receive at a rate or better.</summary>
    private static double ValueDownTo(MarketDepth depth, double rate) => depth.Bids
        .Where(band => band.StartRate >= rate)
        .Sum(band =>
        {
            var end = Math.Max(band.EndRate, rate);
            var share = end > band.EndRate ? (band.StartRate - end) / (band.StartRate - band.EndRate) : 1;
            return share * band.Size * 0.5 * (band.StartRate + end);
        });
}
