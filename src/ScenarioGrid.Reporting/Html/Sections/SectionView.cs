using Microsoft.AspNetCore.Components;
using ScenarioGrid.Reporting.Html.Components;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>View model of one section of the report.</summary>
/// <param name="id">The element id, which links refer to.</param>
/// <param name="menuLabel">The label in the menu, or null if the section is not listed there.</param>
public abstract class SectionView(string id, string? menuLabel)
{
    public string Id => id;

    public string? MenuLabel => menuLabel;

    public abstract string Title { get; }

    /// <summary>
    /// Whether the run has anything to show here. If not, the section and its menu entry are omitted.
    /// </summary>
    public virtual bool HasContent => true;

    /// <summary>The markup below the title.</summary>
    public abstract RenderFragment Content { get; }
}

/// <summary>A section of the report that is displayed by <typeparamref name="TComponent"/>.</summary>
public abstract class SectionView<TComponent, TSelf>(string id, string? menuLabel) : SectionView(id, menuLabel)
    where TComponent : ViewComponent<TSelf>
    where TSelf : SectionView<TComponent, TSelf>
{
    public sealed override RenderFragment Content => ComponentRenderer.CreateFragment<TComponent, TSelf>((TSelf)this);
}
