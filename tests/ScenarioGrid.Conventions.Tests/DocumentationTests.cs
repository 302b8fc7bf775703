using System.Text.RegularExpressions;
using System.Xml.Linq;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>
/// Kinds have complete XML comments. The command <c>explain</c>, the campaign schema and the reference pages show these
/// comments to users.
/// </summary>
[Trait("Covers", "EveryKind")]
public class DocumentationTests
{
    private static readonly Dictionary<string, XElement> Members =
        new[] { typeof(Component).Assembly, BuiltInComponents.Assembly }
            .SelectMany(
                assembly => XDocument.Load(Path.ChangeExtension(assembly.Location, ".xml")).Descendants("member"))
            .DistinctBy(m => m.Attribute("name")!.Value)
            .ToDictionary(m => m.Attribute("name")!.Value, StringComparer.Ordinal);

    private static IEnumerable<ComponentKind> Kinds =>
        BuiltInComponents.Catalog.Components.Values.Concat(BuiltInComponents.Catalog.Shocks.Values);

    [Fact]
    public void Every_kind_has_a_summary_equations_and_a_source()
    {
        var omissions = Kinds.SelectMany(k => FindOmissions(k).Select(f => $"{k.Type.FullName}: {f}"));
        Violations.AssertNone(omissions);
    }

    [Fact]
    public void Every_parameter_has_a_summary() => Violations.AssertNone(Kinds
        .SelectMany(k => k.Parameters.Select(p => p.Property))
        .Select(p => $"P:{GetId(p.DeclaringType!)}.{p.Name}").Where(id => Summary(id).Length == 0));

    [Fact]
    public void No_parameter_uses_zero_for_no_limit() => Violations.AssertNone(Kinds
        .SelectMany(k => k.Parameters.Select(p => p.Property))
        .Select(p => $"P:{GetId(p.DeclaringType!)}.{p.Name}")
        .Where(id => Regex.IsMatch(Summary(id), @"\b0\s+(is|means)\s+(no\s+(limit|cap)|never|unlimited)")));

    [Fact]
    public void Every_parameter_that_accepts_none_documents_it() => Violations.AssertNone(Kinds
        .SelectMany(k => k.Parameters.Where(p => p.AllowsNone).Select(p => p.Property))
        .Select(p => $"P:{GetId(p.DeclaringType!)}.{p.Name}")
        .Where(id => !Summary(id).Contains(Quantity.NoneText, StringComparison.Ordinal)));

    [Fact]
    public void Every_lane_has_a_summary() => Violations.AssertNone(Kinds
        .SelectMany(k => k.Ports.Select(p => p.Property))
        .Select(p => $"P:{GetId(p.DeclaringType!)}.{p.Name}").Where(id => Summary(id).Length == 0));

    [Fact]
    public void Every_choice_has_a_summary()
    {
        var enums = Kinds.SelectMany(k => k.Parameters).Select(p => p.Property.PropertyType).Where(t => t.IsEnum);
        var choices = enums.Distinct().SelectMany(t => Enum.GetNames(t).Select(name => $"F:{GetId(t)}.{name}"));
        Violations.AssertNone(choices.Where(id => Summary(id).Length == 0));
    }

    private static IEnumerable<string> FindOmissions(ComponentKind kind)
    {
        var id = $"T:{GetId(kind.Type)}";
        if (Summary(id).Length == 0)
        {
            yield return "no summary";
        }

        var remarks = Members.GetValueOrDefault(id)?.Element("remarks");
        if (remarks?.Descendants("code").Any(c => c.Value.Trim().Length > 0) != true)
        {
            yield return "no equations: <code> in the remarks";
        }

        if (remarks?.Value.Contains("Source", StringComparison.Ordinal) != true)
        {
            yield return "no source: a paragraph 'Source: ...' in the remarks";
        }
    }

    private static string GetId(Type type) =>
        (type.IsGenericType ? type.GetGenericTypeDefinition() : type).FullName!.Replace('+', '.');

    private static string Summary(string id) => Members.GetValueOrDefault(id)?.Element("summary")?.Value.Trim() ?? "";
}
