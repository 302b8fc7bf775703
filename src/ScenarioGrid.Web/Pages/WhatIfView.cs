using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Reporting.Html.Components;

namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the page What if, on which a campaign is changed, estimated and started.</summary>
/// <param name="Choice">The fields.</param>
/// <param name="Sources">The files, runs and examples that can be opened.</param>
/// <param name="CanRun">Whether the user may simulate.</param>
public sealed record WhatIfView(WhatIfChoice Choice, IReadOnlyList<(string Value, string Text)> Sources, bool CanRun)
    : IPageView
{
    internal const string InputsTab = "inputs";
    internal const string BookTab = "book";
    internal const string YamlTab = "yaml";

    private const string Title = "What if";

    /// <summary>The largest number of fields of a group that are not folded.</summary>
    private const int MaxShownFields = 6;

    public PageFrame Frame =>
        (Choice.Run is { } run ? PageFrame.ForRun(run, PageUrls.WhatIf) : new(Title, PageUrls.WhatIf)) with
        {
            BodyClass = Choice.Run is null ? "what-if" : "run what-if",
            Scripts = ["codemirror.js", "editor.js", "what-if.js"],
        };

    /// <summary>The text of the campaign, to which the changes on the other tabs apply.</summary>
    public string Text { get; init; } = "";

    /// <summary>The text with those changes, which the editor shows. It is null if they could not be made.</summary>
    public string? ChangedText { get; init; }

    /// <summary>The hash of the text if it is that of the source.</summary>
    public string OpenedHash => Choice is { EditedText: null, AwaitsText: false } ? WhatIfChoice.ComputeHash(Text) : "";

    /// <summary>The hash of the opened campaign with its files, or null if it could not be opened.</summary>
    public string? Fingerprint { get; init; }

    /// <summary>The tab whose fields describe the latest edit, or an empty text.</summary>
    public string EditedTab => Choice switch
    {
        { Inputs.Count: > 0 } => InputsTab,
        _ when Choice.BookChanges.Length > 0 || Book is { Lender: null } => BookTab,
        _ => "",
    };

    /// <summary>The edits on Inputs. They stay in the form while the campaign has no fields.</summary>
    public IEnumerable<(string Name, string Value)> KeptInputs =>
        Choice.Inputs.Select(input => (WhatIfChoice.InputPrefix + input.Key, input.Value));

    /// <summary>The edits on Book, likewise.</summary>
    public IEnumerable<(string Name, string Value)> KeptChanges =>
    [
        ("lender", Choice.Lender), ("subject", Choice.Subject), ("term", Choice.Term), ("value", Choice.Value),
        ("more", Choice.More),
        ("protocol", Choice.Protocol == WhatIfChoice.DefaultProtocol ? "" : $"{Choice.Protocol}"),
        .. Choice.Changes.Select(change => ("change", change)),
    ];

    /// <summary>The reason why a tab has no fields, or null if the campaign was opened.</summary>
    public string? Obstacle => this switch
    {
        { Choice.AwaitsText: true } => "The campaign is in the link, and JavaScript is needed to read it.",
        { Error: not null } => "The fields return when the error is corrected.",
        _ => null,
    };

    /// <summary>The tab of the lender's book, or null if there is no book.</summary>
    public BookChangeView? Book { get; init; }

    /// <summary>The inputs of the campaign with their values before the user's changes.</summary>
    public IReadOnlyList<WhatIfInput> Inputs { get; init; } = [];

    /// <summary>The campaign with all changes, or null after an error.</summary>
    public Campaign? Campaign { get; init; }

    /// <summary>The shown settings, unless they are the campaign's proposal or current configuration.</summary>
    public IReadOnlyDictionary<string, string> Settings { get; init; } = new Dictionary<string, string>();

    /// <summary>The reason why the campaign or a change was rejected, or null.</summary>
    public string? Error { get; init; }

    /// <summary>The maximum size of an uploaded input file, or null if the server accepts none.</summary>
    public long? MaxFileBytes { get; init; }

    /// <summary>The open tab. By default, it is the first one on which the source can be changed.</summary>
    public string Tab => Choice.Tab switch
    {
        InputsTab or BookTab or YamlTab => Choice.Tab,
        _ when Book is { Lender: null } => BookTab,
        _ => Inputs.Count > 0 ? InputsTab : YamlTab,
    };

    public IEnumerable<LinkView> Tabs =>
        [CreateTab("Inputs", InputsTab), CreateTab("Book", BookTab), CreateTab("YAML", YamlTab)];

    public SelectField SourceField => new("source", "Campaign", Choice.Source, Sources);

    public string ResetUrl => PageUrls.ForWhatIf(Choice.Source);

    public IEnumerable<InputSection> Sections => Inputs.GroupBy(GetTitle).Select(CreateSection);

    private static string GetTitle(WhatIfInput input) => input.Group switch
    {
        InputGroup.Terms => "Terms",
        InputGroup.Stress when input.Cases.Length > 0 => $"Only in {input.Cases}",
        InputGroup.Stress => "Shocks and attacks",
        InputGroup.Markets => "Liquidity and markets",
        InputGroup.Oracles => "Oracles",
        InputGroup.Limits => "Limits",
        _ => "Other parameters",
    };

    private LinkView CreateTab(string text, string tab) =>
        new(text, $"{PageUrls.ForWhatIf(Choice.Source)}&tab={tab}", tab == Tab);

    private InputSection CreateSection(IGrouping<string, WhatIfInput> group)
    {
        var fields = group.Select(input => new InputField(input, Choice.Inputs.GetValueOrDefault(input.Name))).ToList();
        var shown = Math.Min(MaxShownFields, group.Count(input => input.IsMain));
        return new InputSection(group.Key, fields[..shown], fields[shown..]);
    }
}

/// <summary>The fields of one group of inputs.</summary>
/// <param name="Title">The heading.</param>
/// <param name="Shown">The fields that are always visible.</param>
/// <param name="Folded">The others.</param>
public sealed record InputSection(string Title, IReadOnlyList<InputField> Shown, IReadOnlyList<InputField> Folded);

/// <summary>The field of an input.</summary>
/// <param name="Input">The input.</param>
/// <param name="Typed">The user's value, or null.</param>
public sealed record InputField(WhatIfInput Input, string? Typed)
{
    public string Id => WhatIfChoice.InputPrefix + Input.Name;

    public string Value => Typed ?? Input.Value;

    /// <summary>The name in the form. An unchanged field has none, so that it never overrides an edited text.</summary>
    public string? Name => Value == Input.Value ? null : Id;
}
