using System.Globalization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Metadata;
using ScenarioGrid.Web.Http;

namespace ScenarioGrid.Web.Hosting;

/// <summary>Rejects a route or query parameter that cannot be parsed as its type.</summary>
/// <remarks>The generated handlers would ignore an empty value, and reject a wrong one without naming it.</remarks>
internal static class ParameterCheck
{
    /// <summary>Adds the check, which responds with status 400. It must follow routing.</summary>
    public static void UseParameterCheck(this WebApplication app) => app.Use((context, next) =>
    {
        var parameters = context.GetEndpoint()?.Metadata.GetOrderedMetadata<IParameterBindingMetadata>() ?? [];
        foreach (var parameter in parameters.Where(parameter => parameter.HasTryParse))
        {
            var text = context.Request.RouteValues[parameter.Name] as string ?? context.Request.Query[parameter.Name];
            if (text is not null && CheckFormat(parameter.ParameterInfo.ParameterType, text) is { } format)
            {
                var code = HttpProblem.GetCode(StatusCodes.Status400BadRequest);
                return HttpProblem.WriteAsync(context, code, $"the parameter '{parameter.Name}' must be {format}");
            }
        }

        return next(context);
    });

    /// <summary>Returns null if the text is valid, and otherwise describes the expected format.</summary>
    private static string? CheckFormat(Type declaredType, string text)
    {
        bool Is<T>()
            where T : IParsable<T> => T.TryParse(text, CultureInfo.InvariantCulture, out _);

        var type = Nullable.GetUnderlyingType(declaredType) ?? declaredType;
        var typeCode = type.IsEnum ? TypeCode.Object : Type.GetTypeCode(type);
        return typeCode switch
        {
            TypeCode.Boolean => Is<bool>() ? null : "true or false",
            TypeCode.Int32 => Is<int>() ? null : "a whole number of at most 32 bits",
            TypeCode.Int64 => Is<long>() ? null : "a whole number of at most 64 bits",
            TypeCode.Double => Is<double>() ? null : "a number",
            _ when type == typeof(DateTimeOffset) => Is<DateTimeOffset>() ? null : "a time such as 2026-01-31T12:00Z",
            _ when type == typeof(string) || type == typeof(string[]) => null,
            _ => throw new NotSupportedException($"Add the parameter type {type.Name} to {nameof(ParameterCheck)}."),
        };
    }
}
