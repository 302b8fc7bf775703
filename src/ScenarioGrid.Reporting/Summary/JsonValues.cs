using System.Text.Json;
using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The conversions that all parts of report.json share.</summary>
internal static class JsonValues
{
    /// <summary>Converts a number. One that is not finite becomes null.</summary>
    public static JsonValue? ToNumber(double value) => double.IsFinite(value) ? JsonValue.Create(value) : null;

    public static JsonArray ToArray(IEnumerable<JsonNode?> items) => new([.. items]);

    public static JsonArray ToArray(IEnumerable<string> items) => ToArray(items.Select(item => JsonValue.Create(item)));

    /// <summary>Returns the name of an enumeration member in lower case with hyphens.</summary>
    public static string ToCode(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());

    public static JsonObject ConvertEstimate(Estimate estimate) => new()
    {
        ["value"] = ToNumber(estimate.Value),
        ["low"] = ToNumber(estimate.Low),
        ["high"] = ToNumber(estimate.High),
        ["standardError"] = ToNumber(estimate.StandardError),
        ["paths"] = estimate.Paths,
    };

    /// <summary>Converts the settings of a cell to an object from parameter name to value.</summary>
    public static JsonObject ConvertSettings(ReportData data, double[] settings) => new(data.Axes.Select((axis, i) =>
        KeyValuePair.Create<string, JsonNode?>(axis.Name, ConvertSetting(data, i, settings[i]))));

    /// <summary>Converts a quantity to a number in base units, and any other setting to its name.</summary>
    public static JsonValue? ConvertSetting(ReportData data, int axis, double value) =>
        data.IsCategorical(axis) || !double.IsFinite(value)
            ? JsonValue.Create(data.Label(axis, value))
            : ToNumber(value);

    /// <summary>Converts the value of a parameter like a setting. Without a parameter, it is a plain number.</summary>
    public static JsonValue? ConvertParameter(ParameterInfo? parameter, double value) =>
        parameter is not null && (parameter.Choices is not null || parameter.IsSwitch || !double.IsFinite(value))
            ? JsonValue.Create(ReportData.ParameterText(parameter, value))
            : ToNumber(value);
}
