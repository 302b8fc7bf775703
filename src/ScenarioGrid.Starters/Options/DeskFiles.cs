using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Inputs.Positions;
using static ScenarioGrid.Engine.Yaml.YamlText;

namespace ScenarioGrid.Starters.Options;

/// <summary>The accounts with options for which a campaign is written, and the names of their files.</summary>
public sealed class DeskFiles
{
    /// <summary>Describes the files.</summary>
    /// <param name="book">The accounts, which have one underlying.</param>
    /// <param name="positionsName">The name of the file of positions, relative to the campaign.</param>
    /// <param name="quotesName">The name of the file of quotes, relative to the campaign.</param>
    /// <param name="options">The user's names for the columns of both files, or null.</param>
    /// <exception cref="ArgumentException">The accounts have several underlyings, or no quotes.</exception>
    public DeskFiles(DeskBook book, string positionsName, string quotesName, PositionFileOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(book);
        if (book.Markets is not [{ MonthVolatility: { } volatility } market])
        {
            throw new ArgumentException("The accounts must have one underlying, with quotes.", nameof(book));
        }

        Book = book;
        Market = market;
        Volatility = volatility;
        var asset = book.QuotesNameAssets ? $", asset: {Quote(market.Name)}" : "";
        Quotes = $"{{file: {Quote(quotesName)}{asset}{FormatLayout(options, DeskReader.QuoteColumnNames)}}}";
        var layout = FormatLayout(options, DeskReader.ColumnNames);
        Positions = $"{{file: {Quote(positionsName)}{layout}, quotes: {Quotes}}}";
    }

    internal DeskBook Book { get; }

    internal DeskMarket Market { get; }

    /// <summary>The implied volatility of the quote that is nearest to 30 days and to the money.</summary>
    internal double Volatility { get; }

    /// <summary>The value of the key quotes.</summary>
    internal string Quotes { get; }

    /// <summary>The value of the key positions.</summary>
    internal string Positions { get; }

    internal bool IsMajor => Market.Name is "BTC" or "ETH";

    /// <summary>Returns the keys that describe the layout of the file with the given columns.</summary>
    private static string FormatLayout(PositionFileOptions? options, IReadOnlyList<string> columns)
    {
        options ??= new();
        var own = options with { Columns = options.Columns.Where(pair => columns.Contains(pair.Key)).ToDictionary() };
        return string.Concat(StarterYaml.FormatLayout(own).Select(entry => $", {entry}"));
    }
}
