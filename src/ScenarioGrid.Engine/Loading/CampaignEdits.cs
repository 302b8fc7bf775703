using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The value of one swept parameter or uncertainty.</summary>
/// <param name="Axis">The parameter or uncertainty.</param>
/// <param name="Value">The value in base units.</param>
public readonly record struct AxisValue(Axis Axis, double Value);

/// <summary>Typed changes to a campaign, for searches and for programs that use ScenarioGrid as a library.</summary>
/// <remarks>
/// Run folders and clusters receive only <see cref="Campaign.Text"/>, which a <c>with</c> expression would leave
/// unchanged. Each method therefore changes the text and binds it again. It throws a <see cref="CampaignException"/> if
/// the changed campaign is invalid.
/// </remarks>
public static class CampaignEdits
{
    /// <summary>Returns the campaign with a fixed number of paths per configuration.</summary>
    public static Campaign WithPaths(this Campaign campaign, int paths) =>
        Apply(campaign, FormattableString.Invariant($"paths={paths}"));

    /// <summary>Returns the campaign restricted to some of its cells, which are then numbered from 0.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="cells">The numbers of the cells in the full sweep, in ascending order.</param>
    public static Campaign WithOnlyCells(this Campaign campaign, IEnumerable<long> cells)
    {
        // A campaign that sweeps nothing may have no 'sweep' key to add to.
        var list = $"[{string.Join(", ", cells)}]";
        var isSwept = campaign.Sweep.Axes.Any(axis => axis.IsSwept);
        return Apply(campaign, isSwept ? $"sweep.only={list}" : $"sweep={{only: {list}}}");
    }

    /// <summary>Returns the campaign with its limited losses at their peaks.</summary>
    public static Campaign WithPeaks(this Campaign campaign) => Apply(campaign, "peaks=true");

    /// <summary>Returns the campaign without the restriction of its sweep to some cells.</summary>
    public static Campaign WithAllCells(this Campaign campaign)
    {
        var root = ReadRoot(campaign);
        if (campaign.Sweep.Only is null || !root.TryGet("sweep", out var sweep))
        {
            return campaign;
        }

        var whole = (SpecMap)sweep.CopyUnder(root, "sweep");
        foreach (var entry in ((SpecMap)sweep).Entries.Where(entry => entry.Key != "only"))
        {
            whole.Append(entry);
        }

        return Apply(campaign, CampaignOverrides.Copy(root, new() { ["sweep"] = whole }), []);
    }

    /// <summary>Returns the campaign with every cell evaluated in full.</summary>
    public static Campaign WithoutRacing(this Campaign campaign) => Apply(campaign, "exhaustive=true");

    /// <summary>Returns the campaign without its sweep and presets.</summary>
    public static Campaign WithoutSweep(this Campaign campaign) => Apply(campaign, "sweep={}", "presets={}");

    /// <summary>Returns the campaign in which the proposal is an ordinary preset. No cell changes.</summary>
    public static Campaign WithoutProposal(this Campaign campaign)
    {
        if (campaign.Proposal is null)
        {
            return campaign;
        }

        var root = ReadRoot(campaign);
        root.TryGet("presets", out var section);
        var presets = ((SpecMap)section!).Entries;
        var name = "candidate";
        while (presets.Any(preset => preset.Key == name))
        {
            name += "-2";
        }

        static string FormatSettings(SpecNode map) => string.Join(
            ", ", ((SpecMap)map).Entries.Select(entry => $"\"{entry.Key}\": {((SpecScalar)entry.Value).Text}"));
        var renamed = presets.Select(
            p => $"{(Preset.IsProposalName(p.Key) ? name : p.Key)}: {{{FormatSettings(p.Value)}}}");
        string[] baseline = root.TryGet("current", out var current) && current is SpecMap ? [] : ["current={}"];
        return Apply(campaign, [$"presets={{{string.Join(", ", renamed)}}}", .. baseline]);
    }

    /// <summary>Returns a campaign whose proposal is the current configuration with some changes.</summary>
    /// <remarks>
    /// The changes may also set uncertainties, which no file's proposal may. The campaign therefore serves only to
    /// compare exact figures, and its text has no proposal that a run could adopt.
    /// </remarks>
    /// <param name="campaign">The campaign.</param>
    /// <param name="changes">Settings such as "bridge.threshold=13".</param>
    public static Campaign WithProposal(this Campaign campaign, IEnumerable<string> changes)
    {
        var root = ReadRoot(campaign.WithAllCells().WithoutProposal());
        List<string> overrides = ["objectives={}", "uncertainties={}", "assumptions={}", "labels={}"];
        overrides.AddRange(root.TryGet("current", out var section) && section is SpecMap ? [] : ["current={}"]);

        var current = CampaignFile.ListCurrent(root)
            .Select(entry => $"{entry.Key}={CampaignOverrides.FormatValue(entry.Value)}");
        overrides.AddRange("presets={}", "presets.changed={}");
        overrides.AddRange(current.Concat(changes).Select(setting => $"presets.changed.{setting}"));
        var changed = Apply(campaign, root, [.. overrides]);
        var proposal = changed.Sweep.Presets[0] with { Name = "proposal" };
        return changed with { Sweep = changed.Sweep with { Presets = [proposal] } };
    }

    /// <summary>Returns the campaign in which no cap is filled.</summary>
    public static Campaign WithTodaysLoans(this Campaign campaign)
    {
        string[] overrides =
            [.. campaign.Instances.SelectMany(i => i.FilledCaps, (lender, name) => $"{lender.Name}.{name}=false")];
        return overrides.Length == 0 ? campaign : Apply(campaign, overrides);
    }

    /// <summary>Returns the campaign with explicitly listed stress cases, which replace any listed so far.</summary>
    /// <param name="campaign">A campaign with uncertainties.</param>
    /// <param name="cases">For each stress case, the values of the uncertainties that it sets.</param>
    public static Campaign WithListedStressCases(this Campaign campaign, IEnumerable<IEnumerable<AxisValue>> cases) =>
        Apply(campaign, $"uncertainties.cases=[{string.Join(", ", cases.Select(FormatMap))}]");

    /// <summary>
    /// Returns a campaign that only compares some variants of the scenario with its limits. It has one preset per
    /// variant, in the same order, and no sweep, objectives, stress cases or current configuration.
    /// </summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="variants">For each variant, the values that it sets.</param>
    public static Campaign WithOnlyVariants(this Campaign campaign, IEnumerable<IEnumerable<AxisValue>> variants)
    {
        var presets = variants.Select((values, i) => FormattableString.Invariant($"variant{i}: {FormatMap(values)}"));
        return Apply(campaign, "objectives={}", "sweep={}", "uncertainties={}", "current=",
            $"presets={{{string.Join(", ", presets)}}}");
    }

    /// <summary>Returns the settings for which <c>--set</c> changes the proposal instead of the scenario.</summary>
    public static IEnumerable<string> ListProposedKeys(this Campaign campaign)
    {
        var named = campaign.ListNamedSettings();
        return named.Keys.FirstOrDefault(Preset.IsProposalName) is { } proposal
            ? named[proposal].Keys.Union(named[""].Keys)
            : [];
    }

    /// <summary>Returns the text of each preset's settings. The last entry is "current", with an empty name.</summary>
    internal static OrderedDictionary<string, Dictionary<string, string>> ListNamedSettings(this Campaign campaign)
    {
        static Dictionary<string, string> Format(IEnumerable<SpecEntry> entries) =>
            entries.ToDictionary(entry => entry.Key, entry => CampaignOverrides.FormatValue(entry.Value));

        var root = ReadRoot(campaign);
        var named = new OrderedDictionary<string, Dictionary<string, string>>();
        foreach (var preset in root.TryGet("presets", out var section) && section is SpecMap map ? map.Entries : [])
        {
            named.Add(preset.Key, Format(((SpecMap)preset.Value).Entries));
        }

        named.Add("", Format(CampaignFile.ListCurrent(root)));
        return named;
    }

    /// <summary>Returns the campaign with overrides in the syntax of <c>--set</c>.</summary>
    internal static Campaign WithOverrides(this Campaign campaign, IEnumerable<string> overrides) =>
        Apply(campaign, [.. overrides]);

    internal static SpecMap ReadRoot(Campaign campaign)
    {
        var errors = new DiagnosticBag();
        return SpecReader.Read(campaign.Name, Encoding.UTF8.GetBytes(campaign.Text), errors) as SpecMap
            ?? throw new CampaignException(errors);
    }

    private static Campaign Apply(Campaign campaign, params string[] overrides) =>
        Apply(campaign, ReadRoot(campaign), overrides);

    private static Campaign Apply(Campaign campaign, SpecMap root, string[] overrides)
    {
        var errors = new DiagnosticBag();
        var changed = CampaignOverrides.Read(campaign.Name, root, overrides, campaign.Catalog, errors, campaign.Tables)
            ?? throw new CampaignException(errors);
        if (campaign.Tables.All.Count == 0)
        {
            return changed;
        }

        // The leading comments record the files from which the tables were made.
        var comments = campaign.Text.Split('\n').TakeWhile(line => line.StartsWith('#'));
        return changed with { Text = string.Join('\n', [.. comments, changed.Text]) };
    }

    private static string FormatMap(IEnumerable<AxisValue> values) =>
        $"{{{string.Join(", ", values.Select(item => $"{item.Axis.YamlKey}: {Format(item.Axis, item.Value)}"))}}}";

    private static string Format(Axis axis, double value)
    {
        if (value is Quantity.None)
        {
            return Quantity.NoneText;
        }

        if (axis.Unit is null)
        {
            return YamlText.QuoteAlways(axis.FormatValue(value));
        }

        if (axis.Setting is { } parameter)
        {
            // A rounding error must not push a value at the end of its range beyond it.
            value = Math.Clamp(parameter.IsInteger ? Math.Round(value) : value, parameter.Low, parameter.High);
        }

        return $"\"{QuantityFormat.Exact(value, axis.Unit)}\"";
    }
}
