using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Web.Pages;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The text of the page What if as the user writes it, and the campaign that it defines.</summary>
/// <param name="Text">The text.</param>
/// <param name="Campaign">The campaign.</param>
/// <param name="BindAsync">Binds another text with the same files, or throws a <see cref="CampaignException"/>.</param>
internal sealed record WhatIfText(string Text, Campaign Campaign, Func<string, Task<Campaign>> BindAsync)
{
    /// <summary>Returns the text with the differences between its campaign and another.</summary>
    /// <param name="changed">The text of the other campaign.</param>
    /// <exception cref="CampaignException">The result is invalid.</exception>
    /// <exception cref="GridException">The change has no effect on the text's campaign.</exception>
    public async Task<WhatIfText> WriteAsync(string changed)
    {
        var text = Patch(changed);
        var campaign = text == Text ? Campaign : await BindAsync(text);

        // The bound description also has the notes of included files.
        return YamlPatch.Matches(campaign.Text, changed, ignoredKey: "description")
            ? this with { Text = text, Campaign = campaign }
            : throw new GridException(GridErrorCode.Invalid,
                "An included file or a group of instances overrides this change. Make it on the tab YAML.");
    }

    /// <summary>Returns the text with as many edits as possible, and the error of each of the others.</summary>
    /// <remarks>Some edits are valid only together, such as fewer signers and a lower threshold.</remarks>
    public async Task<(WhatIfText Edited, Dictionary<WhatIfEdit, string> Errors)> EditAsync(
        WhatIfInputs inputs, IReadOnlyList<WhatIfEdit> edits)
    {
        var errors = new Dictionary<WhatIfEdit, string>();
        if (edits.Count > 1 && await TryEditAsync(inputs, edits) is ({ } all, _))
        {
            return (all, errors);
        }

        var edited = this;
        var accepted = new List<WhatIfEdit>();
        foreach (var edit in edits.Count > 1 ? edits.Concat(edits) : edits)
        {
            if (accepted.Contains(edit))
            {
                continue;
            }

            var (next, error) = await TryEditAsync(inputs, [.. accepted, edit]);
            errors[edit] = error;
            if (next is not null)
            {
                edited = next;
                accepted.Add(edit);
                errors.Remove(edit);
            }
        }

        return (edited, errors);
    }

    /// <summary>Returns the advice to change the field that holds a place in the text, if that is another field.
    /// </summary>
    private static string Advise(WhatIfInputs inputs, WhatIfEdit edit, IReadOnlyList<string> keys)
    {
        var (input, kind) = keys switch
        {
            ["sweep", var name, ..] => (inputs.Find(name), EditKind.Tried),
            ["presets", _, var name] when inputs.Find(name) is { Proposed.Length: > 0 } other =>
                (other, EditKind.Proposed),
            _ => (null, edit.Kind),
        };
        var isOther = input is not null && (input.Name, kind) != (edit.Name, edit.Kind);
        return isOther ? $". Change {InputRow.GetLabel(input!, kind)} too." : "";
    }

    private string Patch(string changed) => YamlPatch.Apply(Text, Campaign.Text, changed);

    /// <summary>Returns the edited text, or else an error that names the field of the last edit.</summary>
    private async Task<(WhatIfText? Edited, string Error)> TryEditAsync(
        WhatIfInputs inputs, IReadOnlyList<WhatIfEdit> edits)
    {
        var blanks = edits.Where(edit => edit is { Kind: EditKind.Today, Value: "" });
        if (blanks.Select(edit => inputs.Find(edit.Name)).FirstOrDefault(i => i?.Value.Length > 0) is { } emptied)
        {
            return (null, $"{emptied.Label}: the field is empty. Enter a value. The last one was {emptied.Value}.");
        }

        var last = edits[^1];
        var label = inputs.Find(last.Name) is { } input ? InputRow.GetLabel(input, last.Kind) : last.Name;
        var subject = label.Length > 0 ? label : last.Value;
        string? changed = null;
        try
        {
            changed = WhatIfEditor.Apply(inputs, edits);
            var edited = await WriteAsync(changed);
            return SweepConflict.Find(edited.Campaign) is { } conflict && SweepConflict.Find(Campaign) is null
                ? (null, $"{subject}: {conflict.Message}{Advise(inputs, last, ["sweep", conflict.Setting])}")
                : (edited, "");
        }
        catch (CampaignException e)
        {
            var error = e.Diagnostics[0];
            var keys = changed is null ? [] : YamlPatch.FindKeys(Patch(changed), error.Line, error.Column);
            return (null, $"{subject}: {error.Message}{Advise(inputs, last, keys)}");
        }
        catch (GridException e) when (e.Code == GridErrorCode.Invalid)
        {
            return (null, $"{subject}: {e.Message}");
        }
    }
}
