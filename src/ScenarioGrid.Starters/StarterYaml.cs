using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Kernel.Units;
using static ScenarioGrid.Engine.Yaml.YamlText;

namespace ScenarioGrid.Starters;

/// <summary>The formats of names and amounts in a generated campaign.</summary>
internal static class StarterYaml
{
    /// <summary>The most characters that the label of a setting may have.</summary>
    public const int MaxLabelLength = 40;

    /// <summary>Formats the label of a term of a token. It cuts the start of a name that is too long.</summary>
    /// <remarks>Long names of one series differ in their ends, and labels must be distinct.</remarks>
    public static string Label(string token, string term)
    {
        var label = $"{token} {term}";
        return Quote(label[Math.Max(0, label.Length - MaxLabelLength)..]);
    }

    /// <summary>Formats an estimated amount with two significant digits.</summary>
    public static string Dollars(double value) =>
        $"{QuantityFormat.Text(QuantityFormat.Rounded(value, 2), Count.Info)} USD";

    /// <summary>Formats an amount that the user has chosen, with a suffix such as M.</summary>
    public static string StatedDollars(double value) => $"{QuantityFormat.Text(value, Count.Info)} USD";

    /// <summary>Formats a known share.</summary>
    public static string Percent(double share) => (100 * share).ToString("G12", CultureInfo.InvariantCulture) + " %";

    /// <summary>Formats entries of the form "key: value" as a map on one line.</summary>
    public static string FlowMap(IEnumerable<string> entries) => $"{{{string.Join(", ", entries)}}}";

    /// <summary>Returns the keys that describe the layout of the files of a book.</summary>
    public static IEnumerable<string> FormatLayout(PositionFileOptions options)
    {
        static string FormatMap(IReadOnlyDictionary<string, string> headers) =>
            FlowMap(headers.Select(pair => $"{Quote(pair.Key)}: {Quote(pair.Value)}"));

        var ignored = string.Join(", ", options.IgnoreColumns.Select(Quote));
        string?[] lines =
        [
            options.Columns.Count > 0 ? $"columns: {FormatMap(options.Columns)}" : null,
            options.AssetColumns.Count > 0 ? $"assetColumns: {FormatMap(options.AssetColumns)}" : null,
            options.IgnoreColumns.Count > 0 ? $"ignoreColumns: [{ignored}]" : null,
            options.Units == AmountUnits.Base ? "units: base" : null,
            options.Units == AmountUnits.Tokens ? "units: tokens" : null,
            options.AcceptUnderwater ? "acceptUnderwater: true" : null,
        ];
        return lines.OfType<string>();
    }

    /// <summary>Formats a known amount.</summary>
    public static string ExactDollars(double value) => value.ToString("G12", CultureInfo.InvariantCulture) + " USD";
}
