using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.WhatIfs;

/// <summary>The translation of a user's edits into the sections of a campaign.</summary>
/// <remarks>
/// Today's value goes into the scenario, and into "current" if that names it, so that no hidden value contradicts it.
/// A proposed value goes into the preset "proposal", and values to try into the sweep.
/// </remarks>
public sealed class WhatIfEditor
{
    private const string Current = "current";
    private const string Presets = "presets";
    private const string Sweep = "sweep";
    private const string Limits = "limits";
    private const string Missing = "missing";

    private readonly WhatIfInputs _before;
    private readonly Campaign _campaign;
    private readonly WrittenNode _root;
    private readonly string _proposal;

    /// <summary>The inputs by name, with the edits that were made so far.</summary>
    private readonly Dictionary<string, WhatIfInput> _inputs;

    private WhatIfEditor(WhatIfInputs before, WrittenNode root)
    {
        _before = before;
        _campaign = before.Campaign;
        _root = root;
        _inputs = before.All.ToDictionary(input => input.Name);
        _proposal = _campaign.Sweep.Presets.FirstOrDefault(preset => preset.IsProposal)?.Name ?? "proposal";
    }

    /// <summary>Returns the text of a campaign after some edits, for <see cref="YamlPatch"/>. It is not validated.
    /// </summary>
    /// <exception cref="CampaignException">An edit names no input that can take it.</exception>
    public static string Apply(WhatIfInputs inputs, IEnumerable<WhatIfEdit> edits)
    {
        ArgumentNullException.ThrowIfNull(inputs);
        var changes = edits.Where(edit => IsChange(inputs, edit)).OrderBy(edit => edit.Kind).ToList();
        var problems = new DiagnosticBag();
        var campaign = inputs.Campaign;
        string[] overrides = [.. ListScenarioValues(inputs, changes)];
        var root = CampaignEdits.ReadRoot(campaign);
        var changed = CampaignOverrides.Overwrite(campaign.Name, root, overrides, campaign.Catalog, problems)
            ?? throw new CampaignException(problems);

        var editor = new WhatIfEditor(inputs, WrittenNode.Parse(CampaignOverrides.ToYaml(changed)));
        changes.ForEach(editor.Make);
        if (changes.Exists(edit => edit.Kind == EditKind.Proposed))
        {
            editor.RemoveEmptyProposal();
        }

        return editor._root.Format();
    }

    private static bool IsChange(WhatIfInputs inputs, WhatIfEdit edit) => (edit.Kind, inputs.Find(edit.Name)) switch
    {
        (EditKind.Reviewed or EditKind.Settled or EditKind.Limit, _) => true,
        (EditKind.Today, { } input) => edit.Value.Length > 0 && edit.Value != input.Value,
        (EditKind.Proposed, { CanPropose: true } input) => edit.Value.Length + input.Proposed.Length > 0,
        (EditKind.Tried, { CanTry: true } input) => edit.Value != input.Tried,
        _ => throw Reject("the campaign has no such field"),
    };

    private static CampaignException Reject(string message)
    {
        var problems = new DiagnosticBag();
        problems.Add("edit", 1, 1, "UNKNOWN_REF", message);
        return new CampaignException(problems);
    }

    /// <summary>Returns the overrides that state today's values in the scenario.</summary>
    /// <remarks>A sweep takes the settings that it does not vary from there, and not from "current".</remarks>
    private static IEnumerable<string> ListScenarioValues(WhatIfInputs inputs, List<WhatIfEdit> edits)
    {
        var tried = edits.FindAll(edit => edit.Kind == EditKind.Tried);
        var startsSweep = tried.Count > 0 && inputs.All.All(input => input.Tried.Length == 0);
        bool LeavesSweep(WhatIfInput input) => tried.Contains(new WhatIfEdit(EditKind.Tried, input.Name, ""));
        var unswept = inputs.All.Where(input => input.IsVaried && (startsSweep || LeavesSweep(input)));
        var today = edits.Where(edit => edit.Kind == EditKind.Today);
        return unswept.SelectMany(input => input.GetOverrides(input.Value))
            .Concat(today.SelectMany(edit => inputs.Find(edit.Name)!.GetOverrides(edit.Value)));
    }

    private static bool IsInScenario(WhatIfInput input) => input.GetOverrides(input.Value).Any();

    private void Make(WhatIfEdit edit)
    {
        switch (edit.Kind)
        {
            case EditKind.Today when _inputs[edit.Name].Group == InputGroup.Limits:
                SetBound(_inputs[edit.Name], edit.Value);
                break;
            case EditKind.Today:
                StateToday(_inputs[edit.Name] with { Value = edit.Value });
                break;
            case EditKind.Proposed:
                Propose(_inputs[edit.Name] with { Proposed = edit.Value });
                break;
            case EditKind.Tried:
                Try(_inputs[edit.Name] with { Tried = edit.Value });
                break;
            case EditKind.Reviewed:
                _root.Remove("draft");
                break;
            case EditKind.Settled:
                SetList(Missing, ListTexts(Missing).Where(text => text != edit.Value));
                break;
            case EditKind.Limit:
                SetList(Limits, ListTexts(Limits).Union([edit.Value]));
                break;
        }
    }

    private void StateToday(WhatIfInput input)
    {
        _inputs[input.Name] = input;
        if (!input.IsVaried)
        {
            return;
        }

        StateShownValues();
        var value = WrittenNode.FromText(input.Value);
        if (_root.Find(Current, input.Name) is not null || !IsInScenario(input))
        {
            _root.Set(value, Current, input.Name);
        }

        if (_root.Find(Presets, _proposal) is not null && input.Proposed.Length == 0)
        {
            _root.Set(value, Presets, _proposal, input.Name);
        }
    }

    /// <summary>Makes the values that a form shows today's, if the campaign has not stated any.</summary>
    private void StateShownValues()
    {
        foreach (var name in _before.ShownSettings.Keys)
        {
            _root.Set(WrittenNode.FromText(_inputs[name].Value), Current, name);
        }
    }

    private void Propose(WhatIfInput input)
    {
        _inputs[input.Name] = input;
        StateShownValues();

        // A proposal must name every setting in which today differs from the scenario.
        var today = _root.Find(Current)?.Entries ?? [];
        foreach (var (name, value) in today.Where(entry => _root.Find(Presets, _proposal, entry.Key) is null))
        {
            _root.Set(value, Presets, _proposal, name);
        }

        if (input.Proposed.Length == 0 && !today.ContainsKey(input.Name))
        {
            _root.Remove(Presets, _proposal, input.Name);
            return;
        }

        var proposed = input.Proposed.Length > 0 ? input.Proposed : input.Value;
        _root.Set(WrittenNode.FromText(proposed), Presets, _proposal, input.Name);
    }

    private void RemoveEmptyProposal()
    {
        if (_inputs.Values.All(input => input.Proposed.Length == 0 || input.Proposed == input.Value))
        {
            _root.Remove(Presets, _proposal);
        }
    }

    private void Try(WhatIfInput input)
    {
        var startsSweep = _inputs.Values.All(other => other.Tried.Length == 0);
        _inputs[input.Name] = input;
        if (startsSweep)
        {
            // The scenario cannot state a setting such as that of a group.
            foreach (var other in _inputs.Values.Where(other => other.IsVaried && !IsInScenario(other)))
            {
                _root.Set(WrittenNode.FromTexts([other.Value]), Sweep, other.Name);
            }
        }

        if (input.Tried.Length == 0 && IsInScenario(input))
        {
            _root.Remove(Sweep, input.Name);
            return;
        }

        _root.Set(TriedValues.Parse(input.Tried.Length > 0 ? input.Tried : input.Value), Sweep, input.Name);
        if (_before.ShownSettings.Count == 0 && _root.Find(Current)?.Entries is null)
        {
            _root.Set(WrittenNode.FromText(input.Value), Current, input.Name);
        }
    }

    /// <summary>Changes the bound of a limit. A limit on a group is first replaced by those of its members.</summary>
    private void SetBound(WhatIfInput input, string bound)
    {
        bool IsChanged(string limit) => limit.StartsWith(input.Name, StringComparison.Ordinal);
        var limits = ListTexts(Limits).Any(IsChanged) ? ListTexts(Limits) : ExpandLimits();
        SetList(Limits, limits.Select(limit => IsChanged(limit) ? $"{input.Name} {bound}" : limit));
        _inputs[input.Name] = input with { Value = bound };
    }

    private IEnumerable<string> ExpandLimits()
    {
        string Format(LimitSpec limit) => _inputs.TryGetValue(WhatIfInputs.GetCondition(limit), out var input)
            && input.Value != _before.Find(input.Name)!.Value ? $"{input.Name} {input.Value}" : limit.Text;
        return _campaign.Limits.Select(Format);
    }

    private IEnumerable<string> ListTexts(string section) =>
        _root.Find(section)?.Items?.Select(item => item.Text!) ?? [];

    private void SetList(string section, IEnumerable<string> texts)
    {
        var list = WrittenNode.FromTexts(texts);
        if (list.Items is [])
        {
            _root.Remove(section);
        }
        else
        {
            _root.Set(list, section);
        }
    }
}
