using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>The marks from which reports take the origin of a default agree with the comments.</summary>
[Trait("Covers", "EveryKind")]
public partial class DefaultOriginTests
{
    private static readonly ComponentCatalog Catalog = BuiltInComponents.Catalog;

    private static IEnumerable<(string Name, ParameterInfo Parameter, string Comment)> Parameters =>
        from kind in Catalog.Components.Values.Concat(Catalog.Shocks.Values)
        from parameter in kind.Parameters
        select ($"{kind.Name}.{parameter.Name}", parameter, XmlDocs.Summary(parameter.Property));

    [Fact]
    public void A_default_that_is_described_as_assumed_is_not_marked_as_sourced() => Violations.AssertNone(
        from entry in Parameters
        where entry.Parameter.Sourced is not null && Assumed().IsMatch(entry.Comment)
        select $"{entry.Name}: remove [Sourced], or correct the comment");

    [Fact]
    public void A_default_whose_comment_gives_a_source_is_marked_as_sourced() => Violations.AssertNone(
        from entry in Parameters
        where entry.Parameter is { Sourced: null, IsNumericalSetting: false }
        where GivesSource().IsMatch(entry.Comment) && !Assumed().IsMatch(entry.Comment)
        select $"{entry.Name}: add [Sourced], or state in the comment that the default is assumed");

    [Fact]
    public void Every_marked_source_is_named_in_a_comment_of_its_file()
    {
        var folder = Path.Combine(Repository.Root, "src", "ScenarioGrid.Models");
        var files = Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories);
        Violations.AssertNone(files.SelectMany(FindUnnamedSources));

        static IEnumerable<string> FindUnnamedSources(string file)
        {
            var lines = File.ReadAllLines(file).ToLookup(line => line.TrimStart().StartsWith('/'));
            var comments = string.Join('\n', lines[true]);
            return lines[false].SelectMany(line => FirstWordOfSource().Matches(line))
                .Select(mark => mark.Groups[1].Value)
                .Where(source => !comments.Contains(source, StringComparison.OrdinalIgnoreCase))
                .Select(source => $"{Path.GetFileName(file)}: no comment names the source {source}");
        }
    }

    [Fact]
    public void A_plausible_range_contains_the_default_and_is_within_the_bounds() => Violations.AssertNone(
        from entry in Parameters
        let parameter = entry.Parameter
        where parameter.Plausible is { } range && !(parameter.Low <= range.Low && range.Low <= parameter.Default
            && parameter.Default <= range.High && range.High <= parameter.High)
        select $"{entry.Name}: correct [Plausible]");

    [Fact]
    public void A_crisis_lists_assumed_values_if_and_only_if_its_source_mentions_them() => Violations.AssertNone(
        from crisis in CrisisLibrary.All
        where crisis.Source.Contains("assumed", StringComparison.Ordinal) == (crisis.Assumed.Count == 0)
            || !crisis.Assumed.All(value => crisis.Events.Any(entry => Sets(entry, value.Split('.'))))
        select $"{crisis.Name}: list under 'assumed' the values of its events that have no source");

    private static bool Sets(CrisisEvent crisisEvent, string[] kindAndParameter) =>
        crisisEvent.Entry.TryGet(kindAndParameter[1], out _) && crisisEvent.Entry.Entries.Any(entry =>
            entry is { Key: "shock" or "attack", Value: SpecScalar kind } && kind.Text == kindAndParameter[0]);

    [GeneratedRegex(@"\b(assumed|unverified)\b")]
    private static partial Regex Assumed();

    [GeneratedRegex(@"\bfitted\b|default\s+is\s+(estimated|\w+'s\b)|\((Aave v3( WETH)?:|EIP-\d|Ethereum:|Maker:)")]
    private static partial Regex GivesSource();

    [GeneratedRegex(@"\bSourced\(""([\w-]*)")]
    private static partial Regex FirstWordOfSource();
}
