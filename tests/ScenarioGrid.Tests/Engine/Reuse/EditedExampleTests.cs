using System.Globalization;
using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Reuse;

/// <summary>Edits each example in one place after the other, and compares a filled store with none.</summary>
/// <remarks>
/// Each key is left out, each number is changed, each switch is turned and each word is replaced by another value of
/// its key. The same is done to each column of the input files. An edit that changes the key of the first cell cannot
/// be served, so only the others are simulated.
/// </remarks>
[Trait("Length", "Long")]
public sealed partial class EditedExampleTests : IDisposable
{
    private const int Paths = 8;

    private readonly StoreRig _rig = new();
    private readonly string _folder = Directory.CreateTempSubdirectory("scenariogrid-test-").FullName;

    public static TheoryData<string> Examples { get; } = [.. ExampleFiles.Paths.Keys.Order(StringComparer.Ordinal)];

    public void Dispose()
    {
        _rig.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Theory]
    [InlineData("bridge")]
    [InlineData("bridge-design")]
    [InlineData("compound")]
    [InlineData("peg-keeper")]
    public void No_sampled_edit_of_an_example_gets_a_stale_result(string example) => Check(example, maxEdits: 16);

    [Theory]
    [Trait("Run", "Nightly")]
    [MemberData(nameof(Examples))]
    public void No_edit_of_an_example_gets_a_stale_result(string example) => Check(example, int.MaxValue);

    private static string Simulate(Campaign campaign, SimulationStore store) =>
        StoreRig.Sweep(campaign, store, [0]).Hash + StoreRig.Run(campaign, store, StoreRig.ListChecks(campaign)).Hash;

    private static bool CanBeServed(Campaign campaign, SimulationStore store)
    {
        var plan = new ScenarioPlan(campaign);
        var settings = plan.Cells.Settings(0);
        return store.Contains(Assert.NotNull(plan.GetColumns(settings).GetCase(settings).ComputeKey()));
    }

    private static IEnumerable<Edit> ListCampaignEdits(string file, string text)
    {
        var entries = Entry().Matches(text);
        var words = entries.ToLookup(entry => entry.Groups["key"].Value, entry => entry.Groups["value"].Value.Trim());
        foreach (var entry in entries.AsEnumerable())
        {
            yield return new Edit(file, text, entry, "");
            var value = entry.Groups["value"];
            var others = words[entry.Groups["key"].Value].Concat(value.Value is "true" ? ["false"] : ["true"]);
            if (char.IsLetter(value.Value[0]) && others.FirstOrDefault(word => word != value.Value.Trim()) is { } other)
            {
                yield return new Edit(file, text, value, other);
            }
        }

        foreach (var number in Number().Matches(text).AsEnumerable())
        {
            yield return new Edit(file, text, number, Change(number.Value));
        }
    }

    /// <summary>Changes the first number in each column of a table, and leaves out its first row.</summary>
    private static IEnumerable<Edit> ListTableEdits(string file)
    {
        var text = File.ReadAllText(file);
        int GetColumn(Match number) => text.AsSpan(text.LastIndexOf('\n', number.Index)..number.Index).Count(',');
        var numbers = Number().Matches(text, text.IndexOf('\n', StringComparison.Ordinal)).DistinctBy(GetColumn);
        return numbers.Select(number => new Edit(file, text, number, Change(number.Value)))
            .Append(new Edit(file, text, Row().Match(text), ""));
    }

    private static string Change(string number)
    {
        var value = decimal.Parse(number, CultureInfo.InvariantCulture);
        var changed = number.Contains('.', StringComparison.Ordinal) ? value * 0.99m : Math.Abs(value - 1);
        return changed.ToString(CultureInfo.InvariantCulture);
    }

    [GeneratedRegex(@"(^|(?<=[ ,]))#.*", RegexOptions.Multiline)]
    private static partial Regex Comment();

    [GeneratedRegex(@"(?<key>[\w.*-]+): +(?<value>\{[^{}]*\}|\[[^\[\]]*\]|([^,{}\[\]()\n]|\([^\n]*\))+),?")]
    private static partial Regex Entry();

    [GeneratedRegex(@"(?<![\w.])\d+(\.\d+)?")]
    private static partial Regex Number();

    [GeneratedRegex(@"\n.+")]
    private static partial Regex Row();

    private void Check(string example, int maxEdits)
    {
        var file = Path.Combine(_folder, "campaign.yaml");
        var text = Comment().Replace(File.ReadAllText(ExampleFiles.Paths[example]), "");
        File.WriteAllText(file, text);
        Edit[] edits = [.. ListCampaignEdits(file, text), .. CopyTables(example, text).SelectMany(ListTableEdits)];
        new Random(1).Shuffle(edits);
        var store = _rig.Open();
        var original = Load(file)!;
        Assert.Equal(Simulate(original, SimulationStore.None), Simulate(original, store));
        Assert.True(CanBeServed(Load(file)!, _rig.Open()), "the key differs after a simulation or a second load");

        var valid = 0;
        foreach (var edit in edits.TakeWhile(_ => valid < maxEdits))
        {
            File.WriteAllText(edit.File, edit.Edited);
            var campaign = Load(file);
            File.WriteAllText(edit.File, edit.Text);
            valid += campaign is null ? 0 : 1;
            if (campaign is not null && CanBeServed(campaign, store))
            {
                Assert.True(Simulate(campaign, SimulationStore.None) == Simulate(campaign, store), edit.Description);
            }
        }

        Assert.True(valid >= Math.Min(maxEdits, edits.Length / 3), $"only {valid} of {edits.Length} edits are valid");
    }

    private static Campaign? Load(string file)
    {
        try
        {
            return CampaignLoader.Load(file, BuiltInComponents.Catalog) with { Paths = Paths };
        }
        catch (CampaignException)
        {
            return null;
        }
    }

    private List<string> CopyTables(string example, string text)
    {
        var source = Path.Combine(Path.GetDirectoryName(ExampleFiles.Paths[example])!, "data");
        var target = Directory.CreateDirectory(Path.Combine(_folder, "data")).FullName;
        var tables = Directory.Exists(source) ? new DirectoryInfo(source).GetFiles() : [];
        var used = tables.Where(table => text.Contains(table.Name, StringComparison.Ordinal));
        return [.. used.Select(table => table.CopyTo(Path.Combine(target, table.Name)).FullName)];
    }

    private sealed record Edit(string File, string Text, Capture Place, string Replacement)
    {
        public string Edited => Text[..Place.Index] + Replacement + Text[(Place.Index + Place.Length)..];

        public string Description => FormattableString.Invariant(
            $"{Path.GetFileName(File)}:{Text.AsSpan(0, Place.Index).Count('\n') + 1}: '{Place}' to '{Replacement}'");
    }
}
