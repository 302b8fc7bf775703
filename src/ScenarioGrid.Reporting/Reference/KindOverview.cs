using System.Reflection;
using System.Text.RegularExpressions;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;
using ParameterInfo = ScenarioGrid.Kernel.Components.ParameterInfo;

namespace ScenarioGrid.Reporting.Reference;

/// <summary>The start of the page of a kind, which is enough for a first campaign.</summary>
/// <param name="Summary">The first sentence of the summary.</param>
/// <param name="Parameters">The main parameters, the most important first.</param>
/// <param name="Measures">The names of the main measures.</param>
/// <param name="DataKeys">The keys that read data from files.</param>
public sealed partial record KindOverview(
    string Summary, FactTable Parameters, IReadOnlyList<string> Measures, IReadOnlyList<string> DataKeys)
{
    private const int MaxMembers = 10;

    /// <summary>Creates the overview. A kind that names no main members shows its own before those of its parts.
    /// </summary>
    internal static KindOverview Create(ComponentKind kind)
    {
        var declared = kind.Type.GetCustomAttribute<MainParametersAttribute>()?.Names
            .SelectMany(name => kind.Parameters.Where(parameter => parameter.Name == name));
        var parameters = declared ?? kind.Parameters.OrderBy(parameter => parameter.IsNumericalSetting)
            .ThenBy(parameter => parameter.Property.DeclaringType!.Namespace != kind.Type.Namespace)
            .ThenBy(parameter => parameter.Property.MetadataToken);
        var rows = parameters.Take(MaxMembers).Select(CreateRow);
        var table = FactTable.FromText("main parameters", ["name", "default", "meaning"], rows);

        var measures = kind.Ports.Where(port => port.Aggregation != Aggregation.None)
            .OrderBy(port => port.PropertyChain.Count).Select(port => port.Name);
        var main = kind.Type.GetCustomAttribute<MainMeasuresAttribute>()?.Names.Intersect(measures) ?? measures;
        var dataKeys = kind.DataInputs.Select(input => input.Name).Concat(kind.ReadsSeries ? ["series"] : []);
        return new KindOverview(Shorten(XmlDocs.Summary(kind.Type)), table, [.. main.Take(MaxMembers)], [.. dataKeys]);
    }

    private static string[] CreateRow(ParameterInfo parameter)
    {
        var meaning = Shorten(ClosingRemark().Replace(XmlDocs.Summary(parameter.Property), ""));
        var choices = parameter.Choices is { } names ? $" One of {string.Join(", ", names)}." : "";
        return [parameter.Name, KindPages.FormatDefault(parameter).Text, meaning + choices];
    }

    private static string Shorten(string text) => text.Length == 0 ? "" : $"{KindPages.GetFirstSentence(text)}.";

    /// <summary>Matches a source in parentheses at the end of a sentence, such as "(Aave v3: 50 %)".</summary>
    [GeneratedRegex(@" \((assumed|[^()]*: )[^()]*\)(?=\.)")]
    private static partial Regex ClosingRemark();
}
