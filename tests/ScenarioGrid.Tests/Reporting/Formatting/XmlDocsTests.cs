using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Tests.Reporting.Formatting;

[Trait("Covers", "EveryKind")]
public class XmlDocsTests
{
    [Fact]
    public void Summaries_of_types_and_properties_are_plain_sentences()
    {
        Assert.Equal("Market of the sample outcomes; it is never stepped.", XmlDocs.Summary(typeof(SampleMarket)));
        Assert.Equal("Price at the start.",
            XmlDocs.Summary(typeof(SampleMarket.Parameters).GetProperty(nameof(SampleMarket.Parameters.Spot))!));
        Assert.Equal("", XmlDocs.Summary(typeof(XmlDocsTests)));
    }

    [Fact]
    public void Remarks_keep_paragraphs_and_the_shape_of_equations() => Assert.Equal(
        "The price stands still:\n\nprice' = price\n  for every path\n\nSource: none, see SampleVaults.",
        DocParagraph.Join(XmlDocs.Remarks(typeof(SampleMarket))));

    [Fact]
    public void Parameters_of_records_are_found_by_name() => Assert.StartsWith(
        "Symbol of ", XmlDocs.Parameter(typeof(UnitInfo), "Symbol"), StringComparison.Ordinal);

    [Fact]
    public void Ports_of_identical_parts_name_their_owner()
    {
        var router = BuiltInComponents.Catalog.Components["optimal-router"];
        Assert.Matches(@" \(.*user.*\)\.$", XmlDocs.Summary(router.FindPort("userBacklog")!));
        Assert.DoesNotMatch(@"\)\.$", XmlDocs.Summary(router.FindPort("fee")!));
    }

    [Fact]
    public void No_two_measures_of_a_kind_have_the_same_summary()
    {
        static bool IsMeasure(PortInfo port) => port.Aggregation != Aggregation.None;

        Assert.Empty(
            from kind in BuiltInComponents.Catalog.Components.Values
            from ports in kind.Ports.Where(IsMeasure).GroupBy(XmlDocs.Summary)
            where ports.Count() > 1
            select $"{kind.Name}: {string.Join(", ", ports.Select(p => p.Name))}: {ports.Key}");
    }

    [Fact]
    public void Every_component_and_parameter_of_the_models_has_a_summary()
    {
        var kinds = BuiltInComponents.Catalog.Components.Values.Concat(BuiltInComponents.Catalog.Shocks.Values)
            .ToList();
        var undocumentedKinds = kinds.Where(k => XmlDocs.Summary(k.Type).Length == 0).Select(k => k.Name);
        var undocumentedParameters = kinds.SelectMany(k =>
            k.Parameters.Where(p => XmlDocs.Summary(p.Property).Length == 0).Select(p => $"{k.Name}.{p.Name}"));
        Assert.Empty(undocumentedKinds.Concat(undocumentedParameters));
    }
}
