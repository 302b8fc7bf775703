using Microsoft.AspNetCore.Components;

namespace ScenarioGrid.Reporting.Html.Components;

/// <summary>Base class of components that display one view model.</summary>
/// <remarks>The view model selects, orders and formats the data. The component contains only the markup.</remarks>
public abstract class ViewComponent<TModel> : ComponentBase
{
    /// <summary>The data to display.</summary>
    [Parameter]
    [EditorRequired]
    public TModel Model { get; set; } = default!;
}
