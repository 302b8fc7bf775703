using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Reporting.Html.Components;

namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the page What if, on which a campaign is changed, estimated and started.</summary>
/// <param name="Choice">The fields.</param>
/// <param name="Sources">The files, runs and examples that can be opened.</param>
/// <param name="CanRun">Whether the user may simulate.</param>
public sealed record WhatIfView(WhatIfChoice Choice, IReadOnlyList<CampaignLink> Sources, bool CanRun) : IPageView
{
    internal const string InputsTab = "inputs";
    internal const string BookTab = "book";
    internal const string YamlTab = "yaml";

    private const string Title = "What if";

    /// <summary>The largest number of fields of a group that are not folded.</summary>
    private const int MaxShownFields = 12;

    public PageFrame Frame =>
        (Choice.Run is { } run ? PageFrame.ForRun(run, PageUrls.WhatIf) : new(Title, PageUrls.WhatIf)) with
        {
            BodyClass = Choice.Run is null ? "what-if" : "run what-if",
            Scripts = ["codemirror.js", "editor.js", "what-if.js"],
        };

    /// <summary>The text of the campaign, with all valid edits.</summary>
    public string Text { get; init; } = "";

    /// <summary>The hash of the text if it is that of the source.</summary>
    public string OpenedHash => Choice is { EditedText: null, AwaitsText: false } ? WhatIfChoice.ComputeHash(Text) : "";

    /// <summary>The hash of the campaign with its files, or null if it could not be opened.</summary>
    public string? Fingerprint { get; init; }

    /// <summary>True if the campaign's files differ from those with which the link was made.</summary>
    public bool HasOtherFiles { get; init; }

    /// <summary>The edits that the form keeps while their tab has no fields.</summary>
    public IEnumerable<(string Name, string Value)> Kept =>
        [.. Inputs is null ? KeptEdits : [], .. Book is null ? KeptChanges.Where(kept => kept.Value.Length > 0) : []];

    /// <summary>True if the text lacks an edit of the user.</summary>
    public bool OmitsEdits => Error is not null && (Choice.Edits.Count > 0 || Choice.ChangesBook);

    /// <summary>The reason why a tab has no fields, or null if the campaign was opened.</summary>
    public string? Obstacle => this switch
    {
        { Choice.AwaitsText: true } => "The campaign is in the link, and JavaScript is needed to read it.",
        { Error: not null } => "The fields return when the error is corrected.",
        _ => null,
    };

    /// <summary>The tab of the lender's book, or null if there is no book.</summary>
    public BookChangeView? Book { get; init; }

    /// <summary>The inputs of the text, or null if it is invalid.</summary>
    public WhatIfInputs? Inputs { get; init; }

    /// <summary>The reasons why the campaign cannot pass yet.</summary>
    public IReadOnlyList<Remedy> Remedies { get; init; } = [];

    /// <summary>The campaign with all edits, or null after an error.</summary>
    public Campaign? Campaign { get; init; }

    /// <summary>The reasons why the campaign or some edits were rejected, one on each line, or null.</summary>
    public string? Error { get; init; }

    /// <summary>The maximum size of an uploaded input file, or null if the server accepts none.</summary>
    public long? MaxFileBytes { get; init; }

    /// <summary>The open tab. By default, it is the first one on which the source can be changed.</summary>
    public string Tab => Choice.Tab switch
    {
        InputsTab or BookTab or YamlTab => Choice.Tab,
        _ when Book is { Lender: null } => BookTab,
        _ => Inputs is null ? YamlTab : InputsTab,
    };

    public IEnumerable<LinkView> Tabs =>
        [CreateTab("Inputs", InputsTab), CreateTab("Book", BookTab), CreateTab("YAML", YamlTab)];

    public string ResetUrl => PageUrls.ForWhatIf(Choice.Source);

    public IEnumerable<InputSection> Sections => (Inputs?.All ?? []).GroupBy(GetTitle).Select(CreateSection);

    private IEnumerable<(string Name, string Value)> KeptEdits =>
        Choice.Edits.Select(edit => (WhatIfChoice.GetFieldName(edit.Kind, edit.Name), edit.Value));

    private IEnumerable<(string Name, string Value)> KeptChanges =>
    [
        ("lender", Choice.Lender), ("subject", Choice.Subject), ("term", Choice.Term), ("more", Choice.More),
        ("protocol", Choice.Protocol == WhatIfChoice.DefaultProtocol ? "" : $"{Choice.Protocol}"),
        .. Choice.Changes.Select(change => ("change", change)),
    ];

    private static string GetTitle(WhatIfInput input) => input.Group switch
    {
        InputGroup.Varied => "Compared settings",
        InputGroup.System => $"Parameters of {input.Section}",
        InputGroup.Stress when input.Section.Length > 0 => $"Only in {input.Section}",
        InputGroup.Stress => "Shocks and attacks",
        InputGroup.Markets => "Liquidity and markets",
        InputGroup.Oracles => "Oracles",
        InputGroup.Limits => "Limits",
        InputGroup.Simulation => "Simulation",
        _ => "Other parameters",
    };

    private LinkView CreateTab(string text, string tab) =>
        new(text, $"{PageUrls.ForWhatIf(Choice.Source)}&tab={tab}", tab == Tab);

    private InputSection CreateSection(IGrouping<string, WhatIfInput> group)
    {
        var rows = group.Select(input => new InputRow(input, Choice.Edits)).ToList();
        var shown = group.First().Group switch
        {
            InputGroup.Varied or InputGroup.Limits => rows.Count,
            _ => Math.Min(MaxShownFields, group.Count(input => input.IsMain)),
        };
        return new InputSection(group.Key, rows[..shown], rows[shown..]);
    }
}
