using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The parts of a memo that make it a post about a proposal.</summary>
internal sealed class ProposalPost
{
    /// <summary>The words of the status and other fixed text of a layout.</summary>
    private const int LayoutWords = 20;

    /// <summary>The length above which the campaign's description moves to the appendix.</summary>
    private const int MaxDescriptionWords = 60;

    private readonly MemoContext _context;
    private readonly ProposedChange _change;
    private readonly List<(string Lender, ChangeSummary Summary)> _summaries;

    public ProposalPost(MemoContext context, ProposedChange change)
    {
        _context = context;
        _change = change;
        var depths = new DepthNotes(context, change.Proposal.Index);
        _summaries = [.. change.Books.Select(book => (book.Lender.Name,
            ChangeSummary.Create(book.Comparison, asset => depths.FindLiquidity(book.Lender, asset))))];
    }

    /// <summary>True if the simulation says little about the proposal and does not stand in its way.</summary>
    public bool FoldsSimulation => _change.ChangesOnlyRates && _context.Data.IsCandidate(_change.Proposal)
        && !_context.Data.HasCondition(_change.Proposal) && !_context.Limits.Any(limit => limit.IsExact);

    /// <summary>Returns the caveats that follow from the type of change.</summary>
    public IEnumerable<MemoNote> GetCaveats()
    {
        var notes = GetNotesOfLenders();
        var withoutRuns = _context.Campaign.Instances.Where(spec => spec.Kind.Family == Family.Lending)
            .Where(spec => spec.Kind.IndexOf("depositRunSpeed") is >= 0 and var index && spec.Values[index] == 0);
        var changesRates = _change.Axes.Any(axis =>
            axis.Field.StartsWith("rate", StringComparison.Ordinal) && withoutRuns.Any(s => axis.HasOwner(s.Name)));
        return notes.Concat(changesRates ? [ExactBlocks.RunNotTested with { Text = "A run on deposits." }] : [])
            .Concat(new FillNotes(_context, _change).DescribeDollarLoans());
    }

    /// <summary>Adds the exact figures to a memo, and moves notes to the appendix until it is short enough.</summary>
    public DecisionMemo Arrange(DecisionMemo memo)
    {
        var headline = string.Join(' ', memo.Verdict);
        var sentences = _summaries.SelectMany(GetSentences).Concat(DescribeSimulation()).ToList();
        var effects = sentences.FindAll(text => !headline.Contains(text.TrimEnd('.'), StringComparison.Ordinal));

        // Each lender of a group has similar sentences, which would crowd out the caveats.
        var ofOtherLenders = _summaries.Skip(1).SelectMany(GetSentences).ToList();
        effects.RemoveAll(ofOtherLenders.Contains);
        var isLong = Prose.GetWords(memo.Description).Length > MaxDescriptionWords;
        var appendix = memo.Appendix.Except(sentences).Concat(ofOtherLenders).Concat(isLong ? [memo.Description] : []);
        memo = memo with
        {
            IsPost = true,
            FoldsSimulation = FoldsSimulation,
            Description = isLong ? "" : memo.Description,
            Effects = [.. memo.Effects.Union(effects.Select(text => new Note(text)))],
            ExactFigures = [.. CreateOverview(), .. _summaries.Take(1).SelectMany(GetBlocks)],
            OtherLenders = [.. _summaries.Select(GetBlocks).Skip(1).SelectMany(blocks => blocks)],
            UncoveredLoss = _change.ChangesOnlyRates ? null : memo.UncoveredLoss,
            Appendix = [.. appendix],
        };

        // The first two notes state what was simulated.
        while (CountWords(memo) > DecisionMemo.MaxPostWords && memo.Impact.Notes is [_, _, .., var last])
        {
            var impact = memo.Impact with { Notes = [.. memo.Impact.Notes.SkipLast(1)] };
            memo = memo with { Impact = impact, Appendix = [.. memo.Appendix, $"{last.Label}: {last.Text}"] };
        }

        if (CountWords(memo) > DecisionMemo.MaxPostWords && memo.Description.Length > 0)
        {
            memo = memo with { Description = "", Appendix = [.. memo.Appendix, memo.Description] };
        }

        while (CountWords(memo) > DecisionMemo.MaxPostWords && memo.Caveats is [_, .., var least])
        {
            string[] withCaveat = [least.ToString(), .. memo.Appendix];
            memo = memo with { Caveats = [.. memo.Caveats.SkipLast(1)], Appendix = withCaveat };
        }

        return memo;
    }

    private static int CountWords(DecisionMemo memo)
    {
        var blocks = memo.BlocksBeforeChart.Concat(memo.BlocksAfterChart).ToList();
        var notes = blocks.SelectMany(block => block.Notes).Append(memo.MorePaths).Append(memo.UncoveredLoss);
        List<string> texts = [memo.Title, memo.Description, .. blocks.Select(block => block.Title)];
        texts.AddRange(memo.Verdict.Concat(memo.Effects).Concat(memo.Caveats).Select(note => note.ToString()));
        texts.AddRange(notes.Select(note => $"{note?.Label} {note?.Text} {note?.Command}"));
        return LayoutWords + texts.Sum(text => Prose.GetWords(text).Length);
    }

    /// <summary>Adds the lender to the first heading of a table, because a terminal shows no title.</summary>
    private static MemoTable NameLender(MemoTable table, string lender)
    {
        var first = table.Columns[0] with { Heading = $"{table.Columns[0].Heading} ({lender})" };
        return table with { Columns = [first, .. table.Columns.Skip(1)] };
    }

    /// <summary>Returns the notes on the books. One that does not apply to all names its first lender.</summary>
    private IEnumerable<MemoNote> GetNotesOfLenders()
    {
        var lendersByNote =
            from entry in _summaries
            from note in entry.Summary.Blocks.SelectMany(block => block.Notes)
            group entry.Lender by note;
        foreach (var lenders in lendersByNote)
        {
            var note = lenders.Key;
            var subject = lenders.First() + (lenders.Count() > 1 ? $" and {lenders.Count() - 1} more" : "");
            yield return lenders.Count() >= _summaries.Count ? note : note with { Text = $"{subject}: {note.Text}" };
        }
    }

    private IEnumerable<MemoBlock> CreateOverview()
    {
        var table = new TableBuilder<(string Lender, ChangeSummary Summary)>(_summaries);
        table.AddText("Lender", entry => entry.Lender);
        table.AddText("Main effect", entry => entry.Summary.Sentences[0]);
        return _summaries.Count > 1 ? [new MemoBlock("lenders", "Effect by lender", table.Build(), [])] : [];
    }

    private IEnumerable<string> GetSentences((string Lender, ChangeSummary Summary) entry) =>
        entry.Summary.Sentences.Select(text => _summaries.Count == 1 ? text : $"{entry.Lender}: {text}");

    private IEnumerable<MemoBlock> GetBlocks((string Lender, ChangeSummary Summary) entry, int position)
    {
        foreach (var block in entry.Summary.Blocks.Where(block => block.Id != ChangeSummary.SpecificationId))
        {
            var shown = block with { Notes = [.. block.Notes.Where(note => note.Rank is null)] };
            var title = $"{block.Title} ({entry.Lender})";
            var tables = block.Tables.Select(table => NameLender(table, entry.Lender));
            yield return _summaries.Count == 1
                ? shown : shown with { Id = $"{block.Id}-{position}", Title = title, Tables = [.. tables] };
        }
    }

    /// <summary>Describes the liquidations of a change that no book shows, or the lack of any effect.</summary>
    private IEnumerable<string> DescribeSimulation()
    {
        if (_change.ChangesOnlyRates)
        {
            yield return "The simulation omits the lasting effects of these rates.";
        }

        var costs = _context.Data.Outcome.Evidence.ChangeCosts.Where(cost =>
            cost.Cell == _change.Proposal.Index && !_summaries.Exists(entry => entry.Lender == cost.Instance)).ToList();
        if (costs.Exists(cost => cost.Liquidatable > 0))
        {
            yield return $"The change makes {_context.FormatChangeCost(_change.Proposal)} liquidatable at once.";
        }
        else if (costs.Count > 0 && _summaries.Count == 0)
        {
            yield return "No simulated position becomes liquidatable at once.";
        }
    }
}
