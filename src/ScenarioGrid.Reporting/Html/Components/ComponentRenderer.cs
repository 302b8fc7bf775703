using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace ScenarioGrid.Reporting.Html.Components;

/// <summary>Renders Razor components to static HTML, without a web host.</summary>
public static class ComponentRenderer
{
    private const string ModelParameter = nameof(ViewComponent<>.Model);

    private static readonly ServiceProvider Services =
        new ServiceCollection().AddSingleton<HtmlEncoder, SafeHtmlEncoder>().BuildServiceProvider();

    /// <summary>Returns the HTML of a component.</summary>
    public static string Render<TComponent, TModel>(TModel model)
        where TComponent : ViewComponent<TModel>
    {
        var parameters = ParameterView.FromDictionary(new Dictionary<string, object?> { [ModelParameter] = model });
        using var renderer = new HtmlRenderer(Services, NullLoggerFactory.Instance);
        var rendering = renderer.Dispatcher.InvokeAsync(async () =>
        {
            var root = await renderer.RenderComponentAsync<TComponent>(parameters);
            return root.ToHtmlString();
        });

        // No component awaits anything and the dispatcher is idle, so the task has already completed.
        return rendering.GetAwaiter().GetResult();
    }

    /// <summary>Returns a fragment that displays a component, for use as the content of a layout.</summary>
    public static RenderFragment CreateFragment<TComponent, TModel>(TModel model)
        where TComponent : ViewComponent<TModel> => builder =>
    {
        builder.OpenComponent<TComponent>(0);
        builder.AddComponentParameter(1, ModelParameter, model);
        builder.CloseComponent();
    };
}
