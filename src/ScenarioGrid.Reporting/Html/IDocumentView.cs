using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Html.MemoParts;
using ScenarioGrid.Reporting.Html.Sections;

namespace ScenarioGrid.Reporting.Html;

/// <summary>View model of a self-contained HTML page.</summary>
public interface IDocumentView
{
    string Name { get; }

    /// <summary>The paragraph below the name. May be empty.</summary>
    string Description { get; }

    /// <summary>One line on how the figures were computed.</summary>
    string Facts { get; }

    string EngineVersion { get; }

    ChartSet Charts { get; }

    /// <summary>The decision memo, or null if the page has none.</summary>
    MemoView? Memo => null;

    /// <summary>The sections in reading order. Below a memo, they are folded and form its appendix.</summary>
    IReadOnlyList<SectionView> Sections { get; }

    IEnumerable<LinkView> Menu => Memo?.Menu.Append(new LinkView("Appendix", "#appendix")) ?? Sections
        .Where(section => section.MenuLabel is not null)
        .Select(section => new LinkView(section.MenuLabel!, $"#{section.Id}"));
}
