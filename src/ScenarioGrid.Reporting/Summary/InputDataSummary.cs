using System.Globalization;
using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The description of one input of a campaign, as shown by <c>validate</c>, the editor and the reports.
/// </summary>
public sealed class InputDataSummary
{
    private readonly InputTable _input;

    private InputDataSummary(InputTable input, IReadOnlyList<string> files)
    {
        _input = input;
        Files = [.. files.Select(file => string.Concat(file.Select(c => char.IsControl(c) ? '?' : c)))];
    }

    /// <summary>The SHA-256 of the table.</summary>
    public string Hash => _input.Hash;

    /// <summary>The names of the files from which the table was made.</summary>
    public IReadOnlyList<string> Files { get; }

    /// <summary>A line such as "aave.positions: book of positions from positions.csv, assets.csv".</summary>
    public string Title =>
        $"{_input.Name}: {_input.Summary.Content}{(Files.Count == 0 ? "" : " from ")}{string.Join(", ", Files)}";

    /// <summary>The key figures, formatted with their units.</summary>
    public IEnumerable<(string Label, string Value)> Figures =>
        _input.Summary.Figures.Select(figure => (figure.Label, Format(figure.Value, figure.Unit)));

    /// <inheritdoc cref="DataSummary.Warnings"/>
    public IReadOnlyList<string> Warnings => _input.Summary.Warnings;

    /// <summary>Describes all inputs of a campaign.</summary>
    public static IReadOnlyList<InputDataSummary> List(Campaign campaign)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        return [.. campaign.Inputs.Select(
            input => new InputDataSummary(input, TableSources.Find(campaign.Text, input.Hash)))];
    }

    /// <summary>Describes all inputs of a campaign for programs. Figures are in base units.</summary>
    public static JsonArray ToJson(Campaign campaign) => [.. List(campaign).Select(input => input.ToJson())];

    private JsonObject ToJson() => new()
    {
        ["name"] = _input.Name,
        ["content"] = _input.Summary.Content,
        ["hash"] = Hash,
        ["files"] = ToJson(Files),
        ["figures"] = new JsonObject(_input.Summary.Figures.Select(ToJson)),
        ["warnings"] = ToJson(Warnings),
    };

    private static KeyValuePair<string, JsonNode?> ToJson(DataFigure figure) =>
        new(figure.Name, double.IsFinite(figure.Value) ? figure.Value : null);

    private static JsonArray ToJson(IEnumerable<string> texts) => new([.. texts.Select(text => (JsonNode?)text)]);

    /// <summary>Formats a figure. Shares and errors are percentages, however small they are.</summary>
    private static string Format(double value, UnitInfo? unit) => unit switch
    {
        _ when unit == Count.Info => value.ToString("N0", CultureInfo.InvariantCulture),
        _ when unit == Fraction.Info => value.ToString("0.### %", CultureInfo.InvariantCulture),
        _ => QuantityFormat.Input(value, unit),
    };
}
